package dev.tasuki.starter.schedule;

import dev.tasuki.problem.RunbookException;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.trigger.ScheduleTimes;
import dev.tasuki.runs.signed.WorkflowIds;
import dev.tasuki.starter.run.RunStart;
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

  ScheduleTimes times() {
    return ScheduleTimes.of(when);
  }
}
