package dev.tasuki.workflows.run.slack;

import dev.tasuki.protocol.activity.ChoicesRequest;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;

/** One attempt in the cluster's pool: the person asks again by typing on. */
public final class ChoicesOfCluster implements ChoicesWorkflow {
  @Override
  public ChoicesRequest.Listed run(ChoicesRequest.Call call) {
    return Workflow.newUntypedActivityStub(
            ActivityOptions.newBuilder()
                .setTaskQueue(
                    call.request()
                        .body()
                        .cluster()
                        .pool()
                        .map(TaskQueues::ofPool)
                        .orElse(TaskQueues.DEFAULT))
                .setScheduleToCloseTimeout(Duration.ofSeconds(20))
                .setRetryOptions(RetryOptions.newBuilder().setMaximumAttempts(1).build())
                .build())
        .execute(ChoicesRequest.ACTIVITY, ChoicesRequest.Listed.class, call);
  }
}
