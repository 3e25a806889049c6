package dev.tasuki.starter.schedule;

import dev.tasuki.starter.background.StarterTasks;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Duration;

/**
 * The workflow that a schedule starts. It stays open until its run ends, so that Temporal can
 * detect overlaps.
 */
@WorkflowInterface
public interface ScheduleWorkflow {
  String TYPE = "tasuki-schedule";

  /** The id of the run; empty where none was started. */
  @WorkflowMethod(name = TYPE)
  String run();

  /** The workflow's activities, which run on the starter. */
  @ActivityInterface
  interface Steps {
    @ActivityMethod(name = "tasuki.schedule.start")
    String startDue(String schedule);

    /** Fails until the run is over. */
    @ActivityMethod(name = "tasuki.schedule.await")
    String awaitEnd(String run);
  }

  /** Asks the starter for the run that is due. */
  final class Waking implements ScheduleWorkflow {
    private final Steps steps =
        Workflow.newActivityStub(Steps.class, StarterTasks.retried(Duration.ofSeconds(10)).build());

    @Override
    public String run() {
      String run = steps.startDue(WakingId.of(Workflow.getInfo().getWorkflowId()).schedule());
      return run.isEmpty() ? run : steps.awaitEnd(run);
    }
  }
}
