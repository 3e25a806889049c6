package dev.tasuki.starter.schedule;

import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.Memos;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.api.workflowservice.v1.DescribeScheduleResponse;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.client.WorkflowOptions;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads the logs of schedules, and reports to them what they do not have yet. Thread-safe. */
@Singleton
final class ScheduleLogs {
  private static final int LONGEST = 300;

  private final WorkflowClient client;
  private final TemporalRuns runs;
  private final Clock clock;

  ScheduleLogs(WorkflowClient client, TemporalRuns runs, Clock clock) {
    this.client = client;
    this.runs = runs;
    this.clock = clock;
  }

  ScheduleLog of(WantedSchedule schedule) {
    return of(schedule.id());
  }

  ScheduleLog of(String schedule) {
    return find(idOf(schedule))
        .flatMap(it -> Memos.read(it, ScheduleLogWorkflow.MEMO, ScheduleLog.class))
        .orElse(ScheduleLog.EMPTY);
  }

  /** Reports Temporal's counts, a pause and a refusal, and returns the log with them. */
  ScheduleLog observe(WantedSchedule schedule, DescribeScheduleResponse there) {
    ScheduleObservation now =
        new ScheduleObservation(
            clock.instant(),
            Instant.ofEpochSecond(there.getInfo().getCreateTime().getSeconds()),
            there.getInfo().getOverlapSkipped(),
            there.getInfo().getMissedCatchupWindow(),
            schedule.when().cron() + " " + schedule.when().zone(),
            schedule.isPaused(there),
            schedule.refusal().map(why -> Bounded.line(why.text(), LONGEST)));
    ScheduleLog log = of(schedule);
    ScheduleLog next = log.with(now);
    if (!next.equals(log)) {
      send(schedule, log, ScheduleLogWorkflow.OBSERVED, now);
    }
    return next;
  }

  /** Reports a start that has no run. */
  void withoutRun(WantedSchedule schedule, Instant due, String state, Text why) {
    report(
        schedule,
        of(schedule),
        new ScheduleResult(due, state, Optional.empty(), 1, Bounded.line(why, LONGEST)));
  }

  /** Reports the state of a run. A worker is asked only when the run has ended or become held. */
  void follow(WantedSchedule schedule, String id) {
    ScheduleLog log = of(schedule);
    Optional<RunSummary> found = find(id).map(it -> new ListedRun(it).summary());
    if (found.isEmpty()) {
      if (log.openRuns().contains(id)) {
        report(
            schedule,
            log,
            new ScheduleResult(
                clock.instant(),
                ScheduleResult.LOST,
                Optional.of(id),
                1,
                Text.of("scheduled.lost")));
      }
      return;
    }
    RunSummary run = found.get();
    ScheduleResult listed = result(run, run.shownState(), Text.EMPTY);
    if (schedule.hasStarted(run) && log.isNews(listed)) {
      report(
          schedule,
          log,
          listed.open() && !listed.needsAttention() ? listed : explained(run, listed));
    }
  }

  private ScheduleResult explained(RunSummary run, ScheduleResult listed) {
    RunView view;
    try {
      view = runs.folded(run.id());
    } catch (RunbookException e) {
      // Only the view tells a success from a finding, but a failure is one without its reason.
      if (listed.succeeded()) {
        throw e;
      }
      return result(run, listed.state(), Text.of("scheduled.unread", e.text()));
    }
    Text said =
        StepTitles.of(view)
            .in(
                view.open().held().stream()
                    .findFirst()
                    .map(HeldStep::whyText)
                    .orElseGet(view::result));
    if (hasFoundFault(view)) {
      return result(run, ScheduleResult.FAULT_FOUND, cause(view).orElse(said));
    }
    ScheduleResult plain = result(run, view.shownState(), Text.EMPTY);
    return plain.needsAttention() ? result(run, plain.state(), said) : plain;
  }

  private static boolean hasFoundFault(RunView view) {
    if (view.start().mode() == Mode.EXECUTE
        || !view.state().good()
        || view.state() == RunState.NO_ACTION) {
      return false;
    }
    // Any diagnosis offers to execute its runbook, but only "start: propose" means that as a fix.
    boolean proposesItself =
        view.start().alert().isPresent() && !FixOffer.shown(view, Locale.ENGLISH).isEmpty();
    return proposesItself
        || cause(view).isPresent()
        || view.results().fix().isPresent()
        || !view.results().proposals().isEmpty();
  }

  private static Optional<Text> cause(RunView view) {
    return view.results()
        .finding()
        .flatMap(it -> it.causes().stream().findFirst())
        .map(RunFinding.FoundFault::summary);
  }

  private static ScheduleResult result(RunSummary run, String state, Text message) {
    return new ScheduleResult(
        run.started(), state, Optional.of(run.id()), 1, Bounded.line(message, LONGEST));
  }

  private void report(WantedSchedule schedule, ScheduleLog log, ScheduleResult result) {
    if (log.isNews(result)) {
      send(schedule, log, ScheduleLogWorkflow.RESULT, result);
    }
  }

  /** If somebody has terminated the workflow, the next one goes on from its last log. */
  private void send(WantedSchedule schedule, ScheduleLog log, String signal, Object report) {
    WorkflowOptions options =
        WorkflowOptions.newBuilder()
            .setWorkflowId(idOf(schedule.id()))
            .setTaskQueue(TaskQueues.STARTER)
            .setMemo(Map.of(ScheduleLogWorkflow.MEMO, log))
            .build();
    try {
      var _ =
          client
              .newUntypedWorkflowStub(ScheduleLogWorkflow.TYPE, options)
              .signalWithStart(signal, new Object[] {report}, new Object[] {schedule.id(), log});
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, idOf(schedule.id()));
    }
  }

  private Optional<WorkflowExecutionDescription> find(String id) {
    try {
      return Optional.of(runs.describe(id));
    } catch (RunbookException e) {
      if (e.error() == RunbookError.RUN_UNKNOWN) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static String idOf(String schedule) {
    return ScheduleLogWorkflow.TYPE + ":" + schedule.substring(WantedSchedule.PREFIX.length());
  }
}
