package dev.tasuki.processes;

import dev.tasuki.values.time.LoadAwareDeadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for a condition in another process. */
public final class Await {
  private static final long SHORTEST_PAUSE = Duration.ofMillis(50).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofMillis(800).toNanos();

  private Await() {}

  /**
   * Asks until the answer is yes. The pauses grow with the wait, since each question takes
   * processor time from the process that is waited for.
   *
   * @param atMost on an idle machine; time spent waiting for a processor does not count
   * @return whether it was yes in time
   * @throws IllegalStateException when the thread is interrupted
   */
  public static boolean until(Duration atMost, BooleanSupplier condition) {
    return whileProgressing(atMost, () -> "", condition);
  }

  /**
   * The same for long work, which may take any time as long as it goes on.
   *
   * @param stalled how long the progress may stay the same
   */
  public static boolean whileProgressing(
      Duration stalled, Supplier<?> progress, BooleanSupplier condition) {
    long began = System.nanoTime();
    LoadAwareDeadline deadline = LoadAwareDeadline.after(stalled);
    Object last = "";
    while (!condition.getAsBoolean()) {
      Object now = progress.get();
      if (!now.equals(last)) {
        last = now;
        deadline.restart();
      } else if (deadline.hasPassed()) {
        return false;
      }
      long waited = System.nanoTime() - began;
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
