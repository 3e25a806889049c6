package dev.tasuki.protocol.approval;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.values.json.LeavesOutEmpty;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Proof that a step was approved, which a handler verifies independently of the run.
 *
 * @param question the approval request
 * @param aside whether it is an undo or {@code finally} step of an approved step
 * @param inclusionProof the Merkle proof that the request covers the step; it keeps each call small
 *     however many steps the gate covers
 * @param deferred the step's inputs that were unknown when approval was requested
 * @param decisions the signed approvals
 * @param standing the standing approval under which the gate has passed without decisions
 */
@LeavesOutEmpty
public record GateProof(
    ApprovalRequest question,
    boolean aside,
    @JsonProperty("way") List<DigestTree.Sibling> inclusionProof,
    SortedMap<String, String> deferred,
    List<Signed<DecisionRecord>> decisions,
    Optional<StandingProof> standing) {
  public GateProof {
    inclusionProof = List.copyOf(inclusionProof);
    deferred = Collections.unmodifiableSortedMap(new TreeMap<>(deferred));
    decisions = List.copyOf(decisions);
  }

  /** The proof of an ordinary approval. */
  public GateProof(
      ApprovalRequest question,
      boolean aside,
      List<DigestTree.Sibling> inclusionProof,
      SortedMap<String, String> deferred,
      List<Signed<DecisionRecord>> decisions) {
    this(question, aside, inclusionProof, deferred, decisions, Optional.empty());
  }
}
