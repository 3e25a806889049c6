package dev.tasuki.workflows.standing;

import dev.tasuki.protocol.standing.BindingSurvey;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.workflow.Workflow;

/** One attempt in the target's pool, because a user is waiting. */
public final class SurveyOfTarget implements SurveyWorkflow {
  @Override
  public BindingSurvey.Found run(BindingSurvey.Call call) {
    return Workflow.newUntypedActivityStub(
            ActivityOptions.newBuilder()
                .setTaskQueue(
                    call.request()
                        .body()
                        .target()
                        .pool()
                        .map(TaskQueues::ofPool)
                        .orElse(TaskQueues.DEFAULT))
                .setScheduleToCloseTimeout(BindingSurvey.PATIENCE)
                .setRetryOptions(RetryOptions.newBuilder().setMaximumAttempts(1).build())
                .build())
        .execute(BindingSurvey.ACTIVITY, BindingSurvey.Found.class, call);
  }
}
