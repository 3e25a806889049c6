package dev.tasuki.starter.console.inbox;

import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * One read for all readers. An answer is renewed in the background once it is no longer fresh, and
 * is not given out once it is too old: a reader then waits, and gets the failure if there is one.
 * Only {@link #lastKnown} gives an older one, with its age.
 */
final class SharedRead<T> {
  private record Answered<T>(T value, long asked) {}

  private final Function<Consumer<T>, T> read;
  private final Duration fresh;
  private final Duration usable;
  private final LongSupplier nanos;
  private final Executor background;
  private volatile Optional<Answered<T>> last = Optional.empty();
  private volatile Optional<Answered<T>> partial = Optional.empty();
  private volatile Optional<RunbookException> failure = Optional.empty();
  private Optional<CompletableFuture<T>> latest = Optional.empty();

  /** A slow read may pass a partial answer to its argument. */
  SharedRead(
      Function<Consumer<T>, T> read,
      Duration fresh,
      Duration usable,
      LongSupplier nanos,
      Executor background) {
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

  boolean hasAnswered() {
    return last.isPresent();
  }

  /**
   * Waits for so long for a usable answer, and then gives what there is. It fails only with an
   * unexpected exception.
   */
  CompletableFuture<LastKnown<T>> lastKnown(Duration patience) {
    return get()
        .thenAccept(_ -> {})
        .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
        .handle((_, thrown) -> {
          if (thrown != null && !(thrown.getCause() instanceof RunbookException)) {
            throw new CompletionException(thrown.getCause());
          }
          return known(nanos.getAsLong());
        });
  }

  private LastKnown<T> known(long now) {
    Optional<RunbookException> failed = failure;
    Optional<Answered<T>> best =
        youngerThan(usable, now).isPresent() ? last : partial.or(() -> last);
    return new LastKnown<>(
        best.map(Answered::value),
        best.map(it -> Duration.ofNanos(now - it.asked()))
            .filter(age -> failed.isPresent() || age.compareTo(usable) >= 0),
        failed);
  }

  private Optional<T> youngerThan(Duration age, long now) {
    return last.filter(it -> now - it.asked() < age.toNanos()).map(Answered::value);
  }

  private T readAt(long asked) {
    try {
      T value = read.apply(some -> partial = Optional.of(new Answered<>(some, asked)));
      last = Optional.of(new Answered<>(value, asked));
      partial = Optional.empty();
      failure = Optional.empty();
      return value;
    } catch (RunbookException e) {
      failure = Optional.of(e);
      throw e;
    }
  }
}
