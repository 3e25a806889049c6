package dev.tasuki.starter.schedule;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.starter.readiness.NightlyChecks;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;

/**
 * Starts the run that is due. Whoever writes to the namespace can call this at any time with any
 * id, so that runbook, target, parameters, mode and time all come from the starter's own library
 * and clock.
 */
@Singleton
public final class DueRuns implements ScheduleWorkflow.Steps {
  private final WantedSchedules wanted;
  private final TemporalSchedules temporal;
  private final Runs runs;
  private final NightlyChecks nights;
  private final Audit audit;
  private final Clock clock;

  DueRuns(
      WantedSchedules wanted,
      TemporalSchedules temporal,
      Runs runs,
      NightlyChecks nights,
      Audit audit,
      Clock clock) {
    this.wanted = wanted;
    this.temporal = temporal;
    this.runs = runs;
    this.nights = nights;
    this.audit = audit;
    this.clock = clock;
  }

  @Override
  public String startDue(String id) {
    WantedSchedule schedule = wanted.all().get(id);
    if (schedule == null) {
      return refused(id, Schedules.unknown(id));
    }
    if (schedule.refusal().isPresent()) {
      return refused(id, schedule.refusal().get());
    }
    Instant now = clock.instant();
    if (now.isBefore(StarterTasks.askedAt())) {
      // Temporal's clock is ahead of ours.
      throw StarterTasks.notYet();
    }
    Optional<Instant> due = schedule.times().due(now, schedule.when().window());
    if (due.isEmpty()
        || schedule.when().paused()
        || temporal
            .describe(id)
            .filter(there -> there.getSchedule().getState().getPaused())
            .isPresent()) {
      return refused(
          id, new RunbookException(RunbookError.NOT_ALLOWED, Text.of("schedule.not-due")));
    }
    if (id.equals(WantedSchedule.READINESS)) {
      nights.begin(due.get());
      return "";
    }
    return runs.start(schedule.run().orElseThrow().apply(due.get())).id();
  }

  @Override
  public String awaitEnd(String run) {
    if (runs.presence(run) == RunPresence.OPEN) {
      throw StarterTasks.notYet();
    }
    return run;
  }

  private String refused(String id, RunbookException why) {
    audit.refused("schedule", "temporal", id, why);
    return "";
  }
}
