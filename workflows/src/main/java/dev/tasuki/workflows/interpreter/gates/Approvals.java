package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.SharedCall;
import dev.tasuki.protocol.approval.ApprovalRequest;
import dev.tasuki.protocol.approval.FactChange;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.approval.GateStep;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.RequestContents;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes what an approval covers, and whether that still matches what would run. */
final class Approvals {
  private final Run run;
  private final StepsAhead ahead;
  private final CoveredCleanup asides;

  Approvals(Run run) {
    this.run = run;
    this.ahead = new StepsAhead(run);
    this.asides = new CoveredCleanup(run, ahead);
  }

  /** The changes that a gate covers and that are still to come, in order. */
  List<Node> covered(Node gate) {
    return ahead.inside(gate).stream()
        .filter(run.tree::approvable)
        .filter(node -> !hasEnded(node))
        .filter(node -> node.gatekeeper().filter(g -> g == gate).isPresent())
        .toList();
  }

  /** At most its {@code finally} is left. No failed preview may hold it, and no retry repeat it. */
  boolean hasEnded(Node node) {
    return (run.step(node).over() || run.step(node).phase() instanceof StepPhase.Leaving)
        && run.memory.follows(RuleChange.ENDED_CHANGE_IS_NOT_APPROVED_AGAIN);
  }

  List<Node> inside(Node gate) {
    return ahead.inside(gate);
  }

  GateMemory.Part plan(Node gate, Node node, Step.Action action) {

    SortedMap<String, String> deferred = new TreeMap<>();
    SortedMap<String, Object> shown = new TreeMap<>();
    SortedMap<String, Object> ready = new TreeMap<>();
    SortedMap<String, Object> with = new TreeMap<>(action.with());
    with.keySet().removeAll(run.step(node).inputs.replaced().keySet());
    with.forEach((name, tree) -> {
      Optional<String> later = ahead.waitsFor(gate, node, tree);
      if (later.isPresent()) {
        deferred.put(name, Json.write(tree));
        shown.put(
            name,
            ScriptRules.applyTo(action.action()) && tree instanceof Map<?, ?> variables
                ? WrittenScript.shown(variables, template -> knownNow(gate, node, template))
                : "known after " + later.get());
      } else {
        ready.put(name, tree);
      }
    });
    SortedMap<String, Object> known = run.templates.inputs(node, ready);
    shown.putAll(known);
    return new GateMemory.Part(
        node.path,
        planned(node, action, shown, new TreeMap<>(), List.of(), Fidelity.NONE),
        known,
        deferred,
        new TreeMap<>(),
        false);
  }

  private Optional<Object> knownNow(Node gate, Node node, String template) {
    if (ahead.waitsFor(gate, node, template).isPresent()) {
      return Optional.empty();
    }
    return run.scope.render(node, new TreeMap<>(Map.of("value", template))).values().stream()
        .findFirst();
  }

  CoveredStep planned(
      Node node,
      Step.Action action,
      SortedMap<String, Object> input,
      SortedMap<String, Object> facts,
      List<Text> effects,
      Fidelity fidelity) {
    Text undo = run.tree.undoInWords(node);

    return new CoveredStep(
        node.path, action.action(), run.tree.risk(node), input, facts, effects, undo, fidelity);
  }

  SortedMap<String, Object> approvalFacts(Node node, Look look) {
    SortedMap<String, Object> facts = new TreeMap<>(look.facts());
    // A new version of a plug-in may report other facts than the pinned one, so keep them all.
    if (!run.tree.declared(node)) {
      facts.keySet().retainAll(run.facts(node).approvalFacts());
    }
    return facts;
  }

  /** Adds the cleanups to a request whose previews have arrived, and computes what it covers. */
  ApprovalRequest complete(Node node) {
    RequestContents contents = run.gate(node).contents;
    contents.complete(asides(node, contents.parts()));
    return cover(node);
  }

  /** Records what the digest covers: the steps, their cleanups, and where they go. */
  ApprovalRequest cover(Node node) {
    RequestContents contents = run.gate(node).contents;
    List<GateMemory.Covered> covered = new ArrayList<>();
    contents.parts().forEach(part -> covered.add(covered(asked(part), false)));
    contents.cleanups().forEach(aside -> covered.add(covered(asides.asked(aside), true)));
    if (!contents.bound().isEmpty()) {
      String leaf = "bound " + Json.digest(contents.bound());
      covered.add(new GateMemory.Covered(true, "", leaf, new TreeMap<>()));
    }
    new TimeLimits(run, this).covered(node).ifPresent(covered::add);
    contents.cover(covered);
    return new ApprovalRequest(
        run.start.body().definitionDigest(),
        run.reference.firstRunId(),
        node.path,
        run.target(node),
        node.gate().orElseThrow().approvers(),
        GateMemory.tree(covered).root());
  }

  private static GateMemory.Covered covered(GateStep step, boolean aside) {
    return new GateMemory.Covered(aside, step.path(), step.leaf(aside), step.deferred());
  }

  private GateStep asked(GateMemory.Part part) {
    return new GateStep(
        part.path(),
        part.shown().action(),
        run.target(run.tree.node(part.path())),
        part.input(),
        part.deferred(),
        part.facts());
  }

  /** The undo and {@code finally} changes that the approval also covers. */
  List<GateMemory.Aside> asides(Node gate, List<GateMemory.Part> parts) {
    return asides.of(gate, parts);
  }

  /** The value of a template in a cleanup, if it can no longer change. */
  Optional<Object> settled(GateMemory.Aside aside, Object template) {
    return asides.settled(aside, template);
  }

  /** Lists how the step now differs from what was approved; empty if the approval covers it. */
  List<Text> differences(
      Node gateNode, Node node, SortedMap<String, Object> input, Optional<Look> look) {
    GateMemory gate = run.gate(gateNode);
    Optional<GateMemory.Part> approved = gate.contents.part(node.path);
    if (approved.isEmpty()) {
      return List.of(Text.of("approval.not-covered", node.path));
    }
    GateMemory.Part part = approved.get();
    SortedMap<String, Object> checked = new TreeMap<>(input);
    checked.keySet().removeAll(part.deferred().keySet());
    if (run.memory.follows(RuleChange.REPLACED_EXPRESSION_IS_APPROVED_AGAIN)) {
      checked.putAll(run.step(node).inputs.replaced());
    }
    List<Text> differences =
        new ArrayList<>(Differences.ofValues(node.path, part.input(), checked));
    differences.addAll(Differences.ofVariables(part, input));
    if (look.isPresent()) {
      SortedMap<String, Object> found = approvalFacts(node, look.get());
      if (!part.looked()) {
        // Without a preview, approvers saw at most the implementation.
        found.keySet().retainAll(part.facts().keySet());
      }
      FactChange.between(part.facts(), found)
          .forEach(change -> differences.add(change.inWords(node.path + " ", 200)));
    }
    return List.copyOf(differences);
  }

  /** The facts that approvers saw; absent if the step's inputs were not known then. */
  Optional<SortedMap<String, Object>> approvedFacts(Node gateNode, Node node) {
    return run.gate(gateNode)
        .contents
        .part(node.path)
        .filter(GateMemory.Part::looked)
        .map(GateMemory.Part::facts);
  }

  GateRequest gateRequest(Node node) {
    return new GateRequest(
        run.runbook.definition().id(),
        node.path,
        Risk.ofWord(run.gate(node).contents.risk()),
        run.target(node),
        node.gate().orElseThrow().approvers(),
        run.start.body().occasion().flatMap(Occasion::severity));
  }

  /** Every call of the step carries these values, but not the code of a script. */
  static SortedMap<String, Object> withoutCode(String action, SortedMap<String, Object> input) {
    SortedMap<String, Object> values = new TreeMap<>(input);
    if (ScriptRules.applyTo(action)) {
      values.keySet().removeAll(SharedCall.CODE);
    }
    return values;
  }

  /**
   * The earlier approval of a step that is already running, which the new approval request keeps.
   */
  Optional<GateMemory.Part> running(Node covered, List<GateMemory.Part> before) {
    Optional<GateMemory.Part> approved =
        before.stream().filter(part -> part.path().equals(covered.path)).findFirst();
    return switch (run.step(covered).phase()) {
      case StepPhase.Acting _, StepPhase.Resting _, StepPhase.Probing _, StepPhase.Sealing _ ->
          approved;
      case StepPhase.Switched _ -> approved.filter(_ -> run.step(covered).tries.began());
      case StepPhase.Idle _,
          StepPhase.AtGate _,
          StepPhase.AtForm _,
          StepPhase.Placing _,
          StepPhase.Locking _,
          StepPhase.Guarding _,
          StepPhase.Entering _,
          StepPhase.Looking _,
          StepPhase.Inside _,
          StepPhase.Holding _,
          StepPhase.Leaving _,
          StepPhase.Over _ ->
          Optional.empty();
    };
  }
}
