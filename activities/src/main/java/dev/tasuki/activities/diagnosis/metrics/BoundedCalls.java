package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests side by side, a few at once, until one deadline. It does not wait for those that
 * are late.
 */
final class BoundedCalls {
  private static final int AT_ONCE = 2;

  /** Less than a round of a snapshot. */
  static final Duration ALL = Duration.ofSeconds(7);

  private final long end;

  BoundedCalls(Duration within) {
    end = System.nanoTime() + within.toNanos();
  }

  <T> List<Future<T>> all(List<Callable<T>> calls) {
    ExecutorService threads =
        Executors.newFixedThreadPool(
            AT_ONCE, Thread.ofPlatform().daemon().name("metrics").factory());
    try {
      return threads.invokeAll(calls, end - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("cluster.stopping"), e);
    } finally {
      threads.shutdownNow();
    }
  }

  <T> Future<T> one(Callable<T> call) {
    return all(List.of(call)).getFirst();
  }
}
