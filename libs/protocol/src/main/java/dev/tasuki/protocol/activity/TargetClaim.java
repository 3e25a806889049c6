package dev.tasuki.protocol.activity;

import dev.tasuki.runs.start.RunReference;
import java.util.List;

/**
 * Resources that a step is about to change, to be counted against its run's limits.
 *
 * @param root the top-level run, whose count includes all its descendants
 * @param step a digest of the run, the step and its inputs
 * @param aside whether it is an undo or {@code finally} step
 * @param targets a digest of each resource
 */
public record TargetClaim(
    RunReference root,
    RunReference run,
    String step,
    boolean aside,
    List<String> targets,
    int perStep,
    int perRun) {
  public TargetClaim {
    targets = List.copyOf(targets);
  }

  /** How many targets step and run have with those of a claim. */
  public record Totals(int ofStep, int ofRun) {}

  /** Whether these are within the limits. */
  public boolean allows(Totals totals) {
    return totals.ofStep() <= perStep && totals.ofRun() <= perRun;
  }
}
