package dev.tasuki.sandbox.process;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for what only another process knows, by asking again. */
public final class Await {
  private static final long SHORTEST_PAUSE = Duration.ofMillis(50).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofMillis(800).toNanos();

  private Await() {}

  /**
   * Asks until the answer is yes. The pauses grow with the wait, since each question takes
   * processor time from the process that is waited for.
   *
   * @return whether it was yes in time
   * @throws IllegalStateException when the thread is interrupted
   */
  public static boolean until(Duration atMost, BooleanSupplier condition) {
    long began = System.nanoTime();
    while (!condition.getAsBoolean()) {
      long waited = System.nanoTime() - began;
      if (waited > atMost.toNanos()) {
        return false;
      }
      pause(Duration.ofNanos(Math.clamp(waited / 6, SHORTEST_PAUSE, LONGEST_PAUSE)));
    }
    return true;
  }

  /**
   * Waits.
   *
   * @throws IllegalStateException when the thread is interrupted
   */
  public static void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting", e);
    }
  }

  /** Begins work on a thread of its own. */
  public static <T> CompletableFuture<T> beside(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
  }

  /** Waits for it, and throws what it threw. */
  public static <T> T result(CompletableFuture<T> work) {
    try {
      return work.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
