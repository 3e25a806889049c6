package dev.tasuki.workflows.run.slack;

import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Repeats the last announcement of a run until it arrives, or until a week after the run's end. */
public final class FinalUpdate implements FinalUpdateWorkflow {
  private static final Duration GIVEN_UP = Duration.ofDays(7);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);
  private static final ActivityOptions ONCE =
      ActivityOptions.newBuilder()
          .setStartToCloseTimeout(Duration.ofMinutes(1))
          .setRetryOptions(RetryOptions.newBuilder().setMaximumAttempts(1).build())
          .setSummary("posts the status")
          .build();

  @Override
  public void run(Announcement last) {
    Announcement next = last;
    Duration pause = FIRST_PAUSE;
    long until =
        last.view()
            .progress()
            .ended()
            .orElse(last.view().start().at())
            .plus(GIVEN_UP)
            .toEpochMilli();
    while (!Workflow.getInfo().isContinueAsNewSuggested()) {
      try {
        Announced answer =
            Workflow.newUntypedActivityStub(ONCE)
                .execute(ActivityNames.ANNOUNCE, Announced.class, next);
        if (answer.later().isEmpty()) {
          return;
        }
        next = next.knowing(answer.messages(), answer.complete());
        Workflow.sleep(answer.later().get().after());
      } catch (ActivityFailure e) {
        if (Workflow.currentTimeMillis() > until) {
          throw e;
        }
        next = next.knowing(next.messages(), false);
        Workflow.sleep(pause);
        pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
      }
    }
    Workflow.continueAsNew(next);
  }
}
