package dev.tasuki.activities.script.ssh;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Keeps sessions between requests, so that a step logs in once. A session serves one request at a
 * time, so a server's {@code MaxSessions} does not limit how many scripts run there.
 */
final class IdleSessions {
  private static final Executor AFTER_IDLE_TIME =
      CompletableFuture.delayedExecutor(30, TimeUnit.SECONDS);

  /**
   * After this time a login is repeated, so that a host notices a key that it no longer accepts.
   */
  private static final Duration OLDEST = Duration.ofMinutes(5);

  private final ListMultimap<SshRoute, Idle> idle = ArrayListMultimap.create();

  /** The time tells apart two idle periods of one session. */
  private record Idle(StrictSession session, long since) {}

  synchronized Optional<StrictSession> take(SshRoute route) {
    while (idle.containsKey(route)) {
      Idle one = idle.get(route).removeFirst();
      if (one.session().isOpen()) {
        return Optional.of(one.session());
      }
    }
    return Optional.empty();
  }

  void keep(SshRoute route, StrictSession session) {
    if (session.age().compareTo(OLDEST) > 0) {
      session.close(true);
      return;
    }
    Idle one = new Idle(session, System.nanoTime());
    synchronized (this) {
      idle.put(route, one);
    }
    AFTER_IDLE_TIME.execute(() -> {
      if (remove(route, one)) {
        session.close(true);
      }
    });
  }

  private synchronized boolean remove(SshRoute route, Idle one) {
    return idle.remove(route, one);
  }
}
