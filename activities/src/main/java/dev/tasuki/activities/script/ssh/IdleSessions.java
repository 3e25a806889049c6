package dev.tasuki.activities.script.ssh;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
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

  private final Queue<Idle> idle = new ConcurrentLinkedQueue<>();

  /** The time tells apart two idle periods of one session. */
  private record Idle(SshRoute route, StrictSession session, long since) {}

  Optional<StrictSession> take(SshRoute route) {
    for (Idle one : List.copyOf(idle)) {
      if (one.route().equals(route) && idle.remove(one) && one.session().isOpen()) {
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
    Idle one = new Idle(route, session, System.nanoTime());
    idle.add(one);
    AFTER_IDLE_TIME.execute(
        () -> {
          if (idle.remove(one)) {
            session.close(true);
          }
        });
  }
}
