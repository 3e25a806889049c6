package dev.tasuki.workflows.ring;

import dev.tasuki.protocol.activity.UnitsRequest;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;

/**
 * Asks the account's pool, and again if Organizations throttles, while a user waits for the start.
 */
public final class UnitsOfOrganization implements UnitsWorkflow {
  @Override
  public UnitsRequest.Listed run(UnitsRequest.Call call) {
    return Workflow.newUntypedActivityStub(
            ActivityOptions.newBuilder()
                .setTaskQueue(
                    call.request()
                        .body()
                        .organization()
                        .pool()
                        .map(TaskQueues::ofPool)
                        .orElse(TaskQueues.DEFAULT))
                .setScheduleToCloseTimeout(Duration.ofSeconds(20))
                .setRetryOptions(RetryOptions.newBuilder().setMaximumAttempts(3).build())
                .build())
        .execute(UnitsRequest.ACTIVITY, UnitsRequest.Listed.class, call);
  }
}
