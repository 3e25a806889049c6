package dev.tasuki.starter.schedule;

import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.background.StarterTasks;
import dev.tasuki.starter.readiness.NightlyChecks;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.activity.Activity;
import io.temporal.api.workflowservice.v1.DescribeScheduleResponse;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the run that is due. Whoever writes to the namespace can call this at any time with any
 * id, so that runbook, target, parameters, mode and time all come from the starter's own library
 * and clock.
 */
@Singleton
public final class DueRuns implements ScheduleWorkflow.Steps {
  private static final Logger LOG = LoggerFactory.getLogger(DueRuns.class);

  private final WantedSchedules wanted;
  private final TemporalSchedules temporal;
  private final ScheduleJournal pauses;
  private final ScheduleLogs logs;
  private final Runs runs;
  private final NightlyChecks nights;
  private final Audit audit;
  private final Clock clock;

  DueRuns(
      WantedSchedules wanted,
      TemporalSchedules temporal,
      ScheduleJournal pauses,
      ScheduleLogs logs,
      Runs runs,
      NightlyChecks nights,
      Audit audit,
      Clock clock) {
    this.wanted = wanted;
    this.temporal = temporal;
    this.pauses = pauses;
    this.logs = logs;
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
    Instant now = clock.instant();
    if (now.isBefore(StarterTasks.askedAt())) {
      // Temporal's clock is ahead of ours.
      throw StarterTasks.notYet();
    }
    Optional<Instant> due = schedule.times().due(now, schedule.when().window());
    DescribeScheduleResponse there = temporal.describeOrEmpty(id);
    report(schedule, () -> logs.observe(schedule, there));
    if (schedule.refusal().isPresent()) {
      due.ifPresent(at -> notStarted(schedule, at, schedule.refusal().get()));
      return refused(id, schedule.refusal().get());
    }
    if (due.isEmpty() && !schedule.isPaused(there)) {
      waking().due(schedule.times(), now).ifPresent(at -> missed(schedule, at));
    }
    if (due.isEmpty() || schedule.isPaused(there) || isPausedInTheJournal(id)) {
      return refused(
          id, new RunbookException(RunbookError.NOT_ALLOWED, Text.of("schedule.not-due")));
    }
    if (id.equals(WantedSchedule.READINESS)) {
      nights.begin(due.get());
      return "";
    }
    try {
      return runs.start(schedule.run().orElseThrow().apply(due.get())).id();
    } catch (RunbookException e) {
      // It is tried again until its catch-up has passed, and then counts as missed.
      if (!e.error().category().passing()) {
        notStarted(schedule, due.get(), e);
      }
      throw e;
    }
  }

  @Override
  public String awaitEnd(String run) {
    boolean open = runs.presence(run) == RunPresence.OPEN;
    WantedSchedule schedule = wanted.all().get(waking().schedule());
    if (schedule != null) {
      report(schedule, () -> logs.follow(schedule, run));
    }
    if (open) {
      throw StarterTasks.notYet();
    }
    return run;
  }

  /** If the journal cannot be read, the start is tried again until its catch-up has passed. */
  private boolean isPausedInTheJournal(String id) {
    pauses.followOtherSide();
    return pauses.read().noteOf(id).isPresent();
  }

  private static WakingId waking() {
    return WakingId.of(String.valueOf(Activity.getExecutionContext().getInfo().getWorkflowId()));
  }

  private void notStarted(WantedSchedule schedule, Instant due, RunbookException why) {
    report(schedule, () -> logs.withoutRun(schedule, due, ScheduleResult.NOT_STARTED, why.text()));
  }

  private void missed(WantedSchedule schedule, Instant due) {
    report(
        schedule,
        () -> logs.withoutRun(schedule, due, ScheduleResult.MISSED, Text.of("scheduled.missed")));
  }

  /** A report waits for Temporal, as a start does. No other failure of it may stop the schedule. */
  private static void report(WantedSchedule schedule, Runnable report) {
    if (!schedule.hasLog()) {
      return;
    }
    try {
      report.run();
    } catch (RunbookException e) {
      if (e.error() == RunbookError.TEMPORAL_UNREACHABLE) {
        throw e;
      }
      LOG.warn("a result of {} is not recorded: {}", schedule.id(), e.getMessage());
    }
  }

  private String refused(String id, RunbookException why) {
    audit.refused("schedule", "temporal", id, why);
    return "";
  }
}
