package dev.tasuki.starter.schedule;

import dev.tasuki.runbook.trigger.ScheduleTimes;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id of a {@link ScheduleWorkflow}. Temporal appends the time, without jitter, to the id of the
 * schedule.
 */
record WakingId(String schedule, String time) {
  private static final Pattern TIMED = Pattern.compile("(.*)-(\\d{4}-\\d\\d-\\d\\dT[\\d:]+Z)");

  static WakingId of(String workflowId) {
    Matcher parts = TIMED.matcher(workflowId);
    return parts.matches()
        ? new WakingId(parts.group(1), parts.group(2))
        : new WakingId(workflowId, "");
  }

  /** Empty unless it names a past time of the schedule. Temporal also wakes in a repeated hour. */
  Optional<Instant> due(ScheduleTimes times, Instant now) {
    try {
      return times.due(Instant.parse(time), Duration.ZERO).filter(now::isAfter);
    } catch (DateTimeParseException e) { // Whoever writes to the namespace may choose any id.
      return Optional.empty();
    }
  }
}
