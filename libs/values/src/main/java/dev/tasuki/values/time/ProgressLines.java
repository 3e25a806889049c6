package dev.tasuki.values.time;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Lets a command that takes long say what it waits for. One that ends soon says nothing. */
public final class ProgressLines implements AutoCloseable {
  private static final Duration FIRST = Duration.ofSeconds(5);
  private static final Duration BETWEEN = Duration.ofSeconds(10);

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("progress").factory());

  /**
   * Begins to count.
   *
   * @param print gets the seconds since then, on a thread of its own
   */
  public ProgressLines(LongConsumer print) {
    long began = System.nanoTime();
    var _ =
        timer.scheduleWithFixedDelay(
            () -> print.accept(Duration.ofNanos(System.nanoTime() - began).toSeconds()),
            FIRST.toMillis(),
            BETWEEN.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  /** No line is printed after this has returned. */
  @Override
  public void close() {
    timer.close();
  }
}
