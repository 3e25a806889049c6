package dev.tasuki.starter.schedule;

import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.start.StartRules;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.trigger.ScheduleTimes;
import dev.tasuki.runs.signed.WorkflowIds;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.values.error.RunbookException;
import io.temporal.api.workflowservice.v1.DescribeScheduleResponse;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * A schedule as the library and tasuki.yml want it.
 *
 * @param id in Temporal
 * @param runbook empty for the nightly readiness, as is {@code target}
 * @param start as it is written
 * @param run absent for the nightly readiness, and where it is refused
 * @param refusal why it can start nothing
 */
record WantedSchedule(
    String id,
    String runbook,
    String target,
    String start,
    Schedule when,
    Optional<Function<Instant, RunStart>> run,
    Optional<RunbookException> refusal) {
  static final String PREFIX = "tasuki-schedule:";
  static final String READINESS = PREFIX + "readiness";

  /** Temporal keeps a schedule as a workflow with a longer id. */
  static final int LONGEST_ID = WorkflowIds.LONGEST - "temporal-sys-scheduler:".length();

  /** The id that users see. */
  String name() {
    return id.substring(PREFIX.length());
  }

  /** The nightly readiness has a report of its own instead. */
  boolean hasLog() {
    return !id.equals(READINESS);
  }

  boolean isPaused(DescribeScheduleResponse there) {
    return when.paused() || there.getSchedule().getState().getPaused();
  }

  /** The id of a run comes from Temporal, and must not show another run to these readers. */
  boolean hasStarted(RunSummary other) {
    return other.runbook().equals(runbook)
        && other.target().equals(target)
        && other.requester().equals(StartRules.scheduler(runbook).name());
  }

  ScheduleTimes times() {
    return ScheduleTimes.of(when);
  }
}
