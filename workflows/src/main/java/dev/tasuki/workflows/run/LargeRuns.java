package dev.tasuki.workflows.run;

import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import io.temporal.workflow.ContinueAsNewOptions;
import java.time.Duration;

/**
 * Gives more time to the workflow tasks of runs that may have hundreds of loop items, or keep
 * megabytes.
 */
public final class LargeRuns {
  private static final int MANY = 100;
  private static final long HEAVY_BYTES = 4L << 20;
  private static final Duration USUAL_TASK = Duration.ofSeconds(10);

  /** A worker that takes the run over replays thousands of calls within one task. */
  private static final Duration LONG_TASK = Duration.ofMinutes(1);

  private LargeRuns() {}

  private static boolean mayHaveManyItems(RunbookDefinition runbook) {
    return Outline.of(runbook).placedSteps().stream()
        .anyMatch(placed ->
            placed.outwards().stream()
                    .mapToDouble(it -> it.step() instanceof Step.Loop loop ? loop.max() : 1)
                    .reduce(1, (one, other) -> one * other)
                > MANY);
  }

  /** The options for the next execution of a run whose state has this weight. */
  static ContinueAsNewOptions.Builder nextExecution(long weight) {
    ContinueAsNewOptions.Builder options = ContinueAsNewOptions.newBuilder();
    return weight > HEAVY_BYTES ? options.setWorkflowTaskTimeout(LONG_TASK) : options;
  }

  public static Duration taskTimeout(RunbookDefinition runbook) {
    return mayHaveManyItems(runbook) ? LONG_TASK : USUAL_TASK;
  }
}
