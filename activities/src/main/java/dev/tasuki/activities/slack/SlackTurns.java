package dev.tasuki.activities.slack;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Hands out turns within Slack's rate limits, first come first served. Nothing waits here: a run
 * keeps its turn and comes back for it, so that no worker slot is taken from a change. Thread-safe.
 */
final class SlackTurns {
  /** So many calls may go at once, and one in each interval after them. */
  record Limit(String name, Duration interval, int burst) {
    static final Limit POSTS = new Limit("posts", Duration.ofMillis(200), 30);
    static final Limit UPDATES = new Limit("updates", Duration.ofMillis(1200), 30);
    static final Limit READS = new Limit("reads", Duration.ofMillis(1200), 15);

    static Limit ofChannel(String channel) {
      return new Limit(channel, Duration.ofSeconds(1), 3);
    }

    Duration ahead() {
      return interval.multipliedBy(burst - 1L);
    }
  }

  /** It is not this run's turn yet. */
  static final class NotYet extends Exception {
    private static final long serialVersionUID = 1L;
    final Duration after;

    NotYet(Duration after) {
      this.after = after;
    }
  }

  private record Claim(String run, Limit limit) {}

  private final InstantSource clock;
  private final Map<Limit, Instant> next = new HashMap<>();
  private final Map<Limit, Instant> closed = new HashMap<>();
  private final Cache<Claim, Instant> turns = CacheBuilder.newBuilder().maximumSize(20_000).build();

  SlackTurns(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Uses the run's turn under each of the limits, or under none. It queues for one after the other,
   * so that the last one spaces the calls.
   */
  synchronized void take(String run, List<Limit> limits) throws NotYet {
    Instant now = clock.instant();

    for (Limit limit : limits) {
      Instant open = closed.getOrDefault(limit, Instant.MIN);
      Claim claim = new Claim(run, limit);
      Instant turn = turns.getIfPresent(claim);
      if (turn == null || turn.isBefore(open) || turn.plusSeconds(300).isBefore(now)) {
        turn =
            Collections.max(
                List.of(next.getOrDefault(limit, Instant.MIN), now.minus(limit.ahead()), open));
        next.put(limit, turn.plus(limit.interval()));
        turns.put(claim, turn);
      }
      if (turn.isAfter(now)) {
        throw new NotYet(Duration.between(now, turn).plusMillis(1));
      }
    }
    limits.forEach(limit -> turns.invalidate(new Claim(run, limit)));
  }

  /** Slack has said {@code Retry-After}, which counts for every run. */
  synchronized void close(Limit limit, Duration time) {
    closed.put(limit, clock.instant().plus(time));
  }
}
