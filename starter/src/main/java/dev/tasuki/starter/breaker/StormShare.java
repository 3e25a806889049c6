package dev.tasuki.starter.breaker;

import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.runs.breaker.StormLimits;

/**
 * How many of the runs of an hour an alert may use. Alerts that come one by one and only once
 * cannot be sorted, so the last fifth of the limit is kept for severe ones that come later.
 *
 * @param grouped whether its source sends whole groups, again and again
 * @param criticalReserve runs that a critical alert may start beyond the limit
 */
public record StormShare(AlertSeverity severity, boolean grouped, int criticalReserve) {
  /** What an alert of any severity may use. */
  public StormLimits common(StormLimits limits) {
    return new StormLimits(
        limits.runsPerHour() - kept(limits),
        limits.cooldown(),
        limits.loopAfter(),
        limits.settle());
  }

  /** What this one may use beyond {@link #common}. */
  public int reserve(StormLimits limits) {
    return switch (severity) {
      case CRITICAL -> kept(limits) + criticalReserve;
      case HIGH -> kept(limits) / 2;
      case MEDIUM, LOW, INFO -> 0;
    };
  }

  private int kept(StormLimits limits) {
    return grouped ? 0 : limits.runsPerHour() / 5;
  }
}
