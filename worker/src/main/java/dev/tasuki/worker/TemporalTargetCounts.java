package dev.tasuki.worker;

import com.google.common.util.concurrent.Striped;
import dev.tasuki.activities.aws.limit.TargetCounts;
import dev.tasuki.protocol.activity.CountedTargets;
import dev.tasuki.protocol.activity.TargetClaim;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.TaskQueues;
import dev.tasuki.workflows.targetcount.TargetCountWorkflow;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowUpdateStage;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks the workflow that counts a run's targets, and starts it with the first claim. */
final class TemporalTargetCounts implements TargetCounts {
  /** Temporal takes ten updates of a workflow at a time, which is then enough for five workers. */
  private static final int AT_ONCE = 2;

  private final Striped<Semaphore> turns = Striped.lazyWeakSemaphore(1_024, AT_ONCE);
  private final WorkflowClient client;
  private final Duration patience;

  TemporalTargetCounts(WorkflowClient client, Duration patience) {
    this.client = client;
    this.patience = patience;
  }

  @Override
  public TargetClaim.Totals claim(TargetClaim claim) {
    Semaphore turn = turns.get(claim.root().firstRunId());
    try {
      turn.acquire();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw uncounted(e);
    }
    try {
      return await(claim);
    } finally {
      turn.release();
    }
  }

  private TargetClaim.Totals await(TargetClaim claim) {
    FutureTask<TargetClaim.Totals> answer = new FutureTask<>(() -> send(claim));
    Thread.startVirtualThread(answer);
    try {
      return answer.get(patience.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw uncounted(e);
    } catch (ExecutionException | TimeoutException e) {
      throw uncounted(e);
    } finally {
      answer.cancel(true);
    }
  }

  private TargetClaim.Totals send(TargetClaim claim) {
    WorkflowOptions count =
        WorkflowOptions.newBuilder()
            .setWorkflowId(TargetCountWorkflow.idOf(claim.root()))
            .setTaskQueue(TaskQueues.DEFAULT)
            .setWorkflowIdConflictPolicy(
                WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING)
            .setStaticSummary("Targets of " + claim.root().workflowId())
            .build();
    UpdateOptions<TargetClaim.Totals> update =
        UpdateOptions.newBuilder(TargetClaim.Totals.class)
            .setUpdateName(TargetCountWorkflow.CLAIM)
            .setWaitForStage(WorkflowUpdateStage.COMPLETED)
            .build();
    return client
        .newUntypedWorkflowStub(TargetCountWorkflow.TYPE, count)
        .executeUpdateWithStart(update, new Object[] {claim}, new Object[] {CountedTargets.NONE});
  }

  private static RunbookException uncounted(Exception cause) {
    return new RunbookException(
        RunbookError.TEMPORAL_UNREACHABLE, Text.of("targets.uncounted"), cause);
  }
}
