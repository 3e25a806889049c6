package dev.tasuki.starter.schedule;

import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.starter.background.StarterTasks;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.ContinueAsNewOptions;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Owns the {@link ScheduleLog} of one schedule. It takes the reports of all starters in one order,
 * and shows the log in its memo, which can be read without a replay.
 */
@WorkflowInterface
public interface ScheduleLogWorkflow {
  String TYPE = "tasuki-results";
  String MEMO = "results";
  String RESULT = "result";
  String OBSERVED = "observed";

  @WorkflowMethod(name = TYPE)
  void run(String schedule, ScheduleLog log);

  @SignalMethod(name = RESULT)
  void result(ScheduleResult result);

  @SignalMethod(name = OBSERVED)
  void observed(ScheduleObservation observation);

  /** The workflow's activity, which runs on the starter. */
  @ActivityInterface
  interface Steps {
    /** Hands the notices to the workers, and does not wait for any chat. */
    @ActivityMethod(name = "tasuki.schedule.announce")
    void announce(String schedule, ScheduleResult result, ScheduleLog before);
  }

  /** Continues as new after each report, so that no history outlives a release or a key. */
  final class Recording implements ScheduleLogWorkflow {
    /** Starters report daily for as long as the schedule exists. */
    private static final Duration FORGOTTEN = Duration.ofDays(30);

    private final Steps steps =
        Workflow.newActivityStub(Steps.class, StarterTasks.retried(Duration.ofSeconds(10)).build());
    private final Deque<UnaryOperator<ScheduleLog>> reports = new ArrayDeque<>();

    @Override
    public void run(String schedule, ScheduleLog carried) {
      if (!Workflow.await(FORGOTTEN, () -> !reports.isEmpty())) {
        return;
      }
      ScheduleLog log = carried;
      while (!reports.isEmpty()) {
        ScheduleLog before = log;
        log = reports.remove().apply(before);
        log.toAnnounceSince(before).forEach(result -> steps.announce(schedule, result, before));
      }
      Workflow.continueAsNew(
          ContinueAsNewOptions.newBuilder().setMemo(Map.of(MEMO, log)).build(), schedule, log);
    }

    @Override
    public void result(ScheduleResult result) {
      reports.add(log -> log.with(result));
    }

    @Override
    public void observed(ScheduleObservation observation) {
      reports.add(log -> log.with(observation));
    }
  }
}
