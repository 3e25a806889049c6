package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.catalogue.script.PreviewFacts;
import dev.tasuki.protocol.standing.StandingClaim;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runs.standing.BoundedChange;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.CauseDoubts;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Asks a worker whether a standing approval covers a gate. Only a gate's first request can pass so,
 * and one that follows because time has passed. Whatever else makes a run ask again is for
 * approvers to see.
 */
record StandingClaims(Run run, Approvals approvals, GateReviews reviews) {
  /** Returns whether the request has to wait for the answer. */
  boolean begin(Node node) {
    GateMemory gate = run.gate(node);
    if ((gate.revision() > 0 && !hasOnlyLapsed(gate))
        || !gate.policy().orElseThrow().standing()
        || !StandingTerms.isUnattended(run.start.body())
        || !run.memory.follows(RuleChange.STANDING_APPROVALS)) {
      return false;
    }
    String digest = approvals.complete(node).digest();
    if (reviews.contains(gate, gate.contents.parts())) {
      return false;
    }
    List<BoundedChange> changes =
        Stream.concat(
                gate.contents.parts().stream().map(this::change),
                gate.contents.cleanups().stream().map(this::cleanup))
            .toList();
    run.call(
        node.path,
        ServiceCall.GATE_STANDING,
        digest,
        new StandingClaim(
            run.reference,
            approvals.gateRequest(node),
            digest,
            changes,
            new CauseDoubts(run).wasAttended(),
            new CauseDoubts(run).about(node),
            List.copyOf(gate.contents.bound())),
        "standing approval for " + run.templates.label(node));
    return true;
  }

  private BoundedChange change(GateMemory.Part part) {
    Node node = run.tree.node(part.path());
    String action = node.action().action();
    return new BoundedChange(
        part.path(),
        action,
        run.tree.risk(node),
        run.target(node).name(),
        false,
        Approvals.withoutCode(action, part.input()),
        List.copyOf(part.deferred().keySet()),
        part.facts(),
        run.facts(node).targetFields());
  }

  /** A step of a loop whose items are unknown has the highest risk of its action. */
  private BoundedChange cleanup(GateMemory.Aside aside) {
    Node node = run.tree.node(aside.at());
    boolean exists = aside.at().equals(aside.path());
    ActionFacts facts = exists ? run.facts(node) : run.runbook.facts(aside.action());
    return new BoundedChange(
        aside.path(),
        aside.action(),
        exists ? run.tree.risk(node) : facts.risk(),
        run.target(node).name(),
        true,
        Approvals.withoutCode(aside.action(), aside.input()),
        List.copyOf(aside.deferred().keySet()),
        new TreeMap<>(),
        facts.targetFields());
  }

  static StandingClaim.Verdict unanswered(CallFailure failure) {
    return new StandingClaim.Verdict(
        Optional.empty(), List.of(Text.of("standing.unanswered", failure.message())));
  }

  /** A script's preview is made again after a lapse, and the claim judges the new one. */
  private boolean hasOnlyLapsed(GateMemory gate) {
    List<Text> reasons =
        gate.differences().stream().filter(it -> !PreviewFacts.isDifference(it)).toList();
    return run.memory.follows(RuleChange.WAITING_KEEPS_THE_STANDING_APPROVAL)
        && gate.standing(gate.revision()).isPresent()
        && !reasons.isEmpty()
        && reasons.stream().allMatch(it -> it.argumentOf("approval.lapsed", 0).isPresent());
  }

  /**
   * Present if a form, a hold or a doubt about the cause has followed a pass under a standing
   * approval. What a responder enters or skips can steer the remaining changes, so those need
   * approvers.
   */
  static Optional<Text> whyNoLonger(Run run, GateMemory gate, Node node) {
    Optional<StandingProof> proof = gate.standing(gate.revision());
    if (proof.isEmpty()) {
      return Optional.empty();
    }
    Optional<Text> why =
        new CauseDoubts(run).wasAttended()
            ? Optional.of(Text.of("standing.outside.attended"))
            : new CauseDoubts(run).about(node);
    return why.map(it -> Text.of("standing.outside", proof.get().request().body().id(), it));
  }
}
