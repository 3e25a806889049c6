package dev.tasuki.starter.background;

import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityOptions;
import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowOptions;
import io.temporal.common.RetryOptions;
import io.temporal.failure.ApplicationErrorCategory;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.time.Instant;

/** Activities of the starter wait by being retried, which adds nothing to a history. */
public final class StarterTasks {
  private static final Duration ATTEMPT = Duration.ofMinutes(1);

  private StarterTasks() {}

  /** Retried without end, ever less often. */
  public static ActivityOptions.Builder retried(Duration longestPause) {
    return ActivityOptions.newBuilder()
        .setStartToCloseTimeout(ATTEMPT)
        .setRetryOptions(
            RetryOptions.newBuilder()
                .setBackoffCoefficient(1.3)
                .setMaximumInterval(longestPause)
                .build());
  }

  /** Ends an attempt that has nothing to say yet; it counts as no fault in logs and metrics. */
  public static ApplicationFailure notYet() {
    return ApplicationFailure.newBuilder()
        .setType("NotYet")
        .setMessage("not yet")
        .setCategory(ApplicationErrorCategory.BENIGN)
        .build();
  }

  /** When the running activity was first asked for, by Temporal's clock. */
  public static Instant askedAt() {
    return Instant.ofEpochMilli(Activity.getExecutionContext().getInfo().getScheduledTimestamp());
  }

  /** Starts a workflow that starters work on, unless one of this id is open or was completed. */
  public static void startOnce(WorkflowClient client, String type, String id, Object input) {
    WorkflowOptions options =
        WorkflowOptions.newBuilder()
            .setWorkflowId(id)
            .setTaskQueue(TaskQueues.STARTER)
            .setWorkflowIdReusePolicy(
                WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_ALLOW_DUPLICATE_FAILED_ONLY)
            .build();
    try {
      var _ = client.newUntypedWorkflowStub(type, options).start(input);
    } catch (WorkflowExecutionAlreadyStarted repeated) {
      // Which is all that was asked for.
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, id);
    }
  }
}
