package dev.tasuki.runs.breaker;

import java.time.Duration;

/**
 * Limits on how often alerts may start one runbook on one target. They never apply to users.
 *
 * @param runsPerHour the maximum within an hour, at least 1; the next alert opens the breaker
 * @param cooldown how long the breaker then stays open
 * @param loopAfter how many consecutive runs may make a change after which the same object is
 *     unhealthy again, at least 1; the next alert opens the breaker
 * @param settle how long after a run's end an alert is still attributed to its changes
 */
public record StormLimits(int runsPerHour, Duration cooldown, int loopAfter, Duration settle) {
  /** Where {@code tasuki.yml} says nothing. */
  public static final StormLimits DEFAULT =
      new StormLimits(10, Duration.ofHours(1), 2, Duration.ofMinutes(10));
}
