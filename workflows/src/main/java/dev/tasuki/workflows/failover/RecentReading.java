package dev.tasuki.workflows.failover;

import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The last answer to a question. Callers that need a newer one share a single request. */
final class RecentReading<T> {
  private final Supplier<T> source;
  private final LongSupplier nanos;
  private volatile Optional<Answer<T>> last = Optional.empty();

  private record Answer<T>(T value, long askedAt) {}

  RecentReading(Supplier<T> source, LongSupplier nanos) {
    this.source = source;
    this.nanos = nanos;
  }

  Optional<T> last() {
    return last.map(Answer::value);
  }

  /** Empty unless it was asked for at this time or later. */
  Optional<T> knownSince(long time) {
    return last.filter(it -> it.askedAt - time >= 0).map(Answer::value);
  }

  T since(long time) {
    return knownSince(time).orElseGet(() -> read(time));
  }

  private synchronized T read(long time) {
    return knownSince(time)
        .orElseGet(() -> {
          long askedAt = nanos.getAsLong();
          T value = source.get();
          last = Optional.of(new Answer<>(value, askedAt));
          return value;
        });
  }
}
