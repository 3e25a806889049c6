package dev.tasuki.starter.breaker;

import dev.tasuki.runs.breaker.StormAsks;
import dev.tasuki.runs.breaker.StormBoard;
import dev.tasuki.runs.breaker.StormRulings;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.BreakerRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.breaker.BreakerState;
import dev.tasuki.workflows.breaker.BreakerWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateStage;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;

/** The breakers of each target, in Temporal. */
public final class TemporalBreakers {
  private static final String OPEN =
      "WorkflowType = '" + BreakerWorkflow.TYPE + "' AND ExecutionStatus = 'Running'";

  private final WorkflowClient client;
  private final TemporalRuns temporal;

  public TemporalBreakers(WorkflowClient client, TemporalRuns temporal) {
    this.client = client;
    this.temporal = temporal;
  }

  /** Targets on which alerts have started something of late, sorted. */
  List<String> targets() {
    return temporal.visibility().ids(OPEN).stream()
        .map(BreakerWorkflow::targetOf)
        .distinct()
        .sorted()
        .toList();
  }

  /** Ends all that is asked here inside after this time. */
  <R> R within(Duration time, Callable<R> call) {
    return temporal.within(time, call);
  }

  /** What is remembered of a target. */
  StormBoard board(String target) {
    String id = BreakerWorkflow.idOf(target);
    try {
      return client.newUntypedWorkflowStub(id).query(BreakerWorkflow.BOARD, StormBoard.class);
    } catch (RuntimeException e) {
      RunbookException failure = TemporalFailures.ofWorker(e, id, Text.of("no-worker.breakers"));
      if (failure.error() == RunbookError.RUN_UNKNOWN) {
        return StormBoard.empty(target);
      }
      throw failure;
    }
  }

  /**
   * Rules on alerts. Asked again, it rules the same way on what it has admitted.
   *
   * @throws RunbookException {@code NO_WORKER}, {@code TEMPORAL_UNREACHABLE}
   */
  StormRulings ask(StormAsks asks) {
    try {
      return once(asks);
    } catch (RunbookException e) {
      // It came to its end just then; the next one is begun.
      if (e.error() == RunbookError.QUESTION_CLOSED || e.error() == RunbookError.RUN_UNKNOWN) {
        return once(asks);
      }
      throw e;
    }
  }

  private StormRulings once(StormAsks asks) {
    String id = BreakerWorkflow.idOf(asks.target());
    WorkflowStub stub =
        client.newUntypedWorkflowStub(
            BreakerWorkflow.TYPE,
            WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(TaskQueues.DEFAULT)
                .setWorkflowIdConflictPolicy(
                    WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING)
                .setStaticSummary(Target.after("Breakers: what alerts have started", asks.target()))
                .build());
    UpdateOptions<StormRulings> options =
        UpdateOptions.newBuilder(StormRulings.class)
            .setUpdateName(BreakerWorkflow.ASK)
            .setUpdateId(UUID.randomUUID().toString())
            .setWaitForStage(WorkflowUpdateStage.COMPLETED)
            .build();
    return temporal.inTime(
        id,
        Text.of("no-worker.alerts"),
        () ->
            stub.executeUpdateWithStart(
                options, new Object[] {asks}, new Object[] {BreakerState.first(asks.target())}));
  }

  Answer close(Signed<BreakerRecord> order) {
    BreakerRecord body = order.body();
    return temporal.update(
        BreakerWorkflow.idOf(body.target()), BreakerWorkflow.CLOSE, body.clickId(), order);
  }
}
