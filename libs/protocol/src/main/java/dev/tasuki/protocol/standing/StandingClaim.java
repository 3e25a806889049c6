package dev.tasuki.protocol.standing;

import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.standing.BoundedChange;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/**
 * A run's question whether a standing approval covers one of its gates.
 *
 * @param request the digest of the approval request that the run would open
 * @param attended whether a step was held or a form was given out, which no standing approval
 *     covers
 * @param doubt why the run's diagnoses confirm no cause, which rules one out too
 * @param bound what the gate's request binds
 */
public record StandingClaim(
    RunReference run,
    GateRequest gate,
    String request,
    List<BoundedChange> changes,
    boolean attended,
    Optional<Text> doubt,
    List<BoundPart> bound) {
  /**
   * The worker's answer.
   *
   * @param why the bounds that the run has met; empty if it is covered, or its runbook has no
   *     standing approval
   */
  public record Verdict(Optional<StandingProof> proof, List<Text> why) {}
}
