package dev.tasuki.starter.client;

import dev.tasuki.starter.background.StarterTasks;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Duration;

/** Tells a client of each state of one run, in order. It holds neither address nor secret. */
@WorkflowInterface
public interface CallbackWorkflow {
  String TYPE = "tasuki-callback";

  @WorkflowMethod(name = TYPE)
  void run(CallbackProgress progress);

  /** The workflow's activities, which run on the starter. */
  @ActivityInterface
  interface Steps {
    /** Fails until the history has grown and the next state in it, if any, is delivered. */
    @ActivityMethod(name = "tasuki.callback")
    CallbackProgress next(CallbackProgress progress);
  }

  /** Goes on until the run is over. */
  final class Following implements CallbackWorkflow {
    private final Steps steps =
        Workflow.newActivityStub(Steps.class, StarterTasks.retried(Duration.ofSeconds(30)).build());

    @Override
    public void run(CallbackProgress from) {
      for (CallbackProgress at = steps.next(from); !at.over(); at = steps.next(at)) {
        if (Workflow.getInfo().isContinueAsNewSuggested()) {
          Workflow.continueAsNew(at);
        }
      }
    }
  }
}
