package dev.tasuki.starter.schedule;

import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.trigger.ScheduleTimes;
import dev.tasuki.values.message.Text;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How a starter has found a schedule.
 *
 * @param created when Temporal began to count; the epoch if it has no such schedule
 * @param skipped Temporal's total, as is {@code missed}
 * @param times its cron expression and zone
 * @param refusal why it can start nothing
 */
public record ScheduleObservation(
    Instant at,
    Instant created,
    long skipped,
    long missed,
    String times,
    boolean paused,
    Optional<Text> refusal) {

  /**
   * Its times as they were written; empty if they cannot be read, since they come from Temporal.
   */
  Optional<Schedule> when() {
    int zone = times.lastIndexOf(' ');
    try {
      Schedule when =
          new Schedule(
              times.substring(0, Math.max(0, zone)),
              times.substring(zone + 1),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              false);
      var _ = ScheduleTimes.of(when);
      return Optional.of(when);
    } catch (IllegalArgumentException | DateTimeException _) {
      return Optional.empty();
    }
  }

  boolean expectsSameStarts(ScheduleObservation other) {
    return created.equals(other.created)
        && times.equals(other.times)
        && paused == other.paused
        && refusal.isPresent() == other.refusal.isPresent();
  }

  /** Temporal's totals only grow, so they give the order even if the starters' clocks differ. */
  boolean isBehind(ScheduleObservation other) {
    return created.equals(other.created)
        ? skipped < other.skipped || missed < other.missed
        : at.isBefore(other.at);
  }

  /** One that is a day newer counts as new, which keeps the workflow of the results open. */
  boolean repeats(ScheduleObservation other) {
    return expectsSameStarts(other)
        && skipped == other.skipped
        && missed == other.missed
        && at.isBefore(other.at.plus(Duration.ofDays(1)));
  }
}
