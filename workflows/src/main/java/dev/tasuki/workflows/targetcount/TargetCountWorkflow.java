package dev.tasuki.workflows.targetcount;

import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.CountedTargets;
import dev.tasuki.protocol.activity.TargetClaim;
import dev.tasuki.runs.start.RunReference;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** The targets of one run and the runs inside it. A handler starts it, by update with start. */
@WorkflowInterface
public interface TargetCountWorkflow {
  String TYPE = "tasuki-targets";
  String CLAIM = "claim";

  static String idOf(RunReference root) {
    return TYPE + ":" + root.firstRunId();
  }

  @WorkflowMethod(name = TYPE)
  void run(CountedTargets before);

  @UpdateMethod(name = CLAIM, description = "Counts the targets of a step. Sent by a worker.")
  TargetClaim.Totals claim(TargetClaim claim);

  /** Tells when the count is no longer needed. */
  @ActivityInterface
  interface RunEnds {
    @ActivityMethod(name = ActivityNames.RUN_GONE)
    boolean gone(RunReference run);
  }
}
