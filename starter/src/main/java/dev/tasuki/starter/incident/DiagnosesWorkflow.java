package dev.tasuki.starter.incident;

import dev.tasuki.incidents.model.WantedDiagnoses;
import dev.tasuki.starter.background.StarterTasks;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Duration;

/** Holds a run's request for diagnoses until a starter has started them. */
@WorkflowInterface
public interface DiagnosesWorkflow {
  @WorkflowMethod(name = WantedDiagnoses.TYPE)
  void run(WantedDiagnoses wanted);

  /** The workflow's activities, which run on the starter. */
  @ActivityInterface
  interface Steps {
    /** May be repeated. */
    @ActivityMethod(name = "tasuki.diagnoses")
    void start(WantedDiagnoses wanted);
  }

  /** Has the one step done. */
  final class Passing implements DiagnosesWorkflow {
    private final Steps steps =
        Workflow.newActivityStub(Steps.class, StarterTasks.retried(Duration.ofSeconds(30)).build());

    @Override
    public void run(WantedDiagnoses wanted) {
      steps.start(wanted);
    }
  }
}
