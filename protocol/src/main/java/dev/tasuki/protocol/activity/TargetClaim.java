package dev.tasuki.protocol.activity;

import dev.tasuki.attempt.RunReference;
import java.util.List;

/**
 * Resources that a step is about to change, to be counted against the limits of its run.
 *
 * @param root the outermost run, with which all runs inside it are counted
 * @param step a digest of run, step and inputs
 * @param aside whether the step takes back, or comes after, another one
 * @param targets a digest of each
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
