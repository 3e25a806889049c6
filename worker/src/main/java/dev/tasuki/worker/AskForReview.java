package dev.tasuki.worker;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.approval.ReviewAsked;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import dev.tasuki.workflows.namespace.IncidentClient;
import dev.tasuki.workflows.review.ReviewWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;

/**
 * The activity that requests the review of a bypassed gate. The review workflow outlives the run,
 * and is restricted to the same group.
 */
public final class AskForReview implements EngineActivity<BrokenGate, ReviewAsked> {
  private final WorkflowClient client;

  public AskForReview(WorkflowClient client) {
    this.client = client;
  }

  @Override
  public String name() {
    return ActivityNames.REVIEW;
  }

  @Override
  public Class<BrokenGate> input() {
    return BrokenGate.class;
  }

  /** Idempotent: a retry after a lost response reports the same gate. */
  @Override
  public ReviewAsked run(BrokenGate gate) {
    String run = gate.workflowId();
    String id = ReviewWorkflow.idOf(run);
    WorkflowStub review =
        client.newUntypedWorkflowStub(
            ReviewWorkflow.TYPE,
            WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(TaskQueues.DEFAULT)
                .setMemo(
                    IncidentWorkflow.memoOf(
                        new IncidentClient(client).describe(run).map(IncidentClient::restrictedTo)))
                .setStaticSummary("Review of " + run)
                .build());
    review.signalWithStart(ReviewWorkflow.BROKEN, new Object[] {gate}, new Object[] {run});
    return new ReviewAsked(id);
  }
}
