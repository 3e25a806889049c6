package dev.tasuki.starter.console.inbox;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * One read for all readers. An answer is renewed in the background once it is no longer fresh, and
 * is not given out once it is too old: a reader then waits, and gets the failure if there is one.
 */
final class SharedRead<T> {
  private record Answered<T>(T value, long asked) {}

  private final Supplier<T> read;
  private final Duration fresh;
  private final Duration usable;
  private final LongSupplier nanos;
  private final Executor background;
  private volatile Optional<Answered<T>> last = Optional.empty();
  private Optional<CompletableFuture<T>> latest = Optional.empty();

  SharedRead(
      Supplier<T> read, Duration fresh, Duration usable, LongSupplier nanos, Executor background) {
    this.read = read;
    this.fresh = fresh;
    this.usable = usable;
    this.nanos = nanos;
    this.background = background;
  }

  synchronized CompletableFuture<T> get() {
    long now = nanos.getAsLong();
    if (youngerThan(fresh, now).isEmpty() && latest.map(CompletableFuture::isDone).orElse(true)) {
      latest = Optional.of(CompletableFuture.supplyAsync(() -> readAt(now), background));
    }
    return youngerThan(usable, now)
        .map(CompletableFuture::completedFuture)
        .or(() -> latest)
        .orElseThrow();
  }

  /** As {@link #get}, but an answer younger than {@code spare} stands in for one that is slow. */
  CompletableFuture<T> getWithin(Duration patience, Duration spare) {
    CompletableFuture<T> answer = get().copy();
    return youngerThan(spare, nanos.getAsLong())
        .map(old -> answer.completeOnTimeout(old, patience.toMillis(), TimeUnit.MILLISECONDS))
        .orElse(answer);
  }

  private Optional<T> youngerThan(Duration age, long now) {
    return last.filter(it -> now - it.asked() < age.toNanos()).map(Answered::value);
  }

  private T readAt(long asked) {
    T value = read.get();
    last = Optional.of(new Answered<>(value, asked));
    return value;
  }
}
