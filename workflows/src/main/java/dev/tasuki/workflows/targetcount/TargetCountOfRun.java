package dev.tasuki.workflows.targetcount;

import dev.tasuki.protocol.activity.CountedTargets;
import dev.tasuki.protocol.activity.TargetClaim;
import io.temporal.activity.ActivityOptions;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInit;
import java.time.Duration;

/** Counts one claim after the other, and ends once all its runs have ended. */
public final class TargetCountOfRun implements TargetCountWorkflow {
  private static final Duration BETWEEN_LOOKS = Duration.ofHours(6);
  private static final long LONGEST_HISTORY = 2_000;
  private static final ActivityOptions LOOK =
      ActivityOptions.newBuilder()
          .setStartToCloseTimeout(Duration.ofSeconds(20))
          .setSummary("looks whether the runs are still there")
          .build();

  private CountedTargets counted;

  @WorkflowInit
  public TargetCountOfRun(CountedTargets before) {
    counted = before;
  }

  /** Ignores cancellation, which would reset the count. */
  @Override
  public void run(CountedTargets before) {
    Workflow.newDetachedCancellationScope(this::serve).run();
  }

  private void serve() {
    RunEnds ends = Workflow.newActivityStub(RunEnds.class, LOOK);
    do {
      if (Workflow.await(BETWEEN_LOOKS, TargetCountOfRun::full)) {
        Workflow.continueAsNew(counted);
      }
      while (!counted.runs().isEmpty() && ends.gone(counted.runs().getFirst())) {
        counted = counted.without(counted.runs().getFirst());
      }
    } while (!counted.runs().isEmpty());
  }

  private static boolean full() {
    return (Workflow.getInfo().isContinueAsNewSuggested()
            || Workflow.getInfo().getHistoryLength() > LONGEST_HISTORY)
        && Workflow.isEveryHandlerFinished();
  }

  @Override
  public TargetClaim.Totals claim(TargetClaim claim) {
    TargetClaim.Totals totals = counted.totals(claim);
    counted = counted.after(claim);
    return totals;
  }
}
