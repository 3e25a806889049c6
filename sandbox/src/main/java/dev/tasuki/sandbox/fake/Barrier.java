package dev.tasuki.sandbox.fake;

import dev.tasuki.values.time.LoadAwareDeadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Holds every matching request until it is released. A hold that nobody releases lasts as long as
 * the fake.
 */
public final class Barrier implements AutoCloseable {
  private final CompletableFuture<Boolean> reached = new CompletableFuture<>();
  private final CompletableFuture<Passage> passage = new CompletableFuture<>();

  Barrier() {}

  /** Whether held requests are released or dropped. */
  enum Passage {
    GO_ON,
    DROP
  }

  /** Whether a request stands, or stood, at this barrier. */
  public boolean reached() {
    return reached.isDone();
  }

  /**
   * Waits until a request stands at this barrier.
   *
   * @param atMost on an idle machine
   * @throws IllegalStateException when none came in time
   */
  public void awaitReached(Duration atMost) {
    try {
      var _ = LoadAwareDeadline.after(atMost).await(reached);
    } catch (TimeoutException | ExecutionException e) {
      throw new IllegalStateException("no request reached the barrier within " + atMost, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting at a barrier", e);
    }
  }

  /** Lets the held requests go on, and all later ones pass. */
  public void release() {
    passage.complete(Passage.GO_ON);
  }

  /**
   * Cuts the connections of the held requests, which have no further effect and no answer; later
   * ones pass. It is what the death of the caller does to a request that was still on its way.
   */
  public void drop() {
    passage.complete(Passage.DROP);
  }

  @Override
  public void close() {
    release();
  }

  boolean holds() {
    return !passage.isDone();
  }

  Passage stand() throws InterruptedException {
    reached.complete(true);
    try {
      return passage.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a barrier is only ever released or dropped", e);
    }
  }
}
