package dev.tasuki.starter.alert;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Bounds the posts that are being worked on, and how long each sender waits. Thread-safe. */
final class PostsAtWork {
  private final Semaphore room;

  PostsAtWork(int roomBytes) {
    this.room = new Semaphore(roomBytes);
  }

  /** The work goes on after the sender was told to come back: some senders never do. */
  <T> T within(Duration time, int bytes, Supplier<T> work) {
    if (!room.tryAcquire(bytes)) {
      throw new RunbookException(RunbookError.ALERTS_DEFERRED, Text.of("alerts.busy"));
    }
    try {
      return CompletableFuture.supplyAsync(work, Thread::startVirtualThread)
          .whenComplete((_, _) -> room.release(bytes))
          .copy()
          .orTimeout(time.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof TimeoutException) {
        throw new RunbookException(
            RunbookError.ALERTS_DEFERRED,
            Text.of("alerts.still-working", DurationText.write(time)),
            e);
      }
      throw e.getCause() instanceof RunbookException cause ? cause : e;
    }
  }
}
