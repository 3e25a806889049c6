package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.standing.StandingClaim;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.ApprovalWindow;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.AlteredInputs;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Receivers;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.guards.Guards;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.PremiseMemory;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Prepares the approval requests of gates, opens them and closes them. */
final class ApprovalRequests {
  private static final int MOST_MEGABYTES = 4;
  private static final List<Purpose> PREPARING =
      List.of(
          Purpose.GATE_LOOK,
          Purpose.GATE_BINDING,
          Purpose.GATE_POLICY,
          Purpose.GATE_STANDING,
          Purpose.GATE_PLACE);

  private final Run run;
  private final Guards guards;
  private final Approvals approvals;
  private final GateTimers timers;
  private final GateReviews reviews;
  private final OptionalTests tests;
  private final StandingClaims claims;
  private final GateBindings bindings;

  ApprovalRequests(
      Run run, Guards guards, Approvals approvals, GateTimers timers, GateReviews reviews) {
    this.run = run;
    this.guards = guards;
    this.approvals = approvals;
    this.timers = timers;
    this.reviews = reviews;
    this.tests = new OptionalTests(run);
    this.claims = new StandingClaims(run, approvals, reviews);
    this.bindings = new GateBindings(run, approvals);
  }

  /**
   * Prepares an approval request: previews the gate's remaining changes, and looks up who may
   * approve. The waiter is the gate's own step, or one inside it whose approval is no longer valid.
   */
  void ask(Node node, Node waiter, List<Text> differences) {
    GateMemory gate = run.gate(node);
    if (gate.asking() && differences.isEmpty() && node != waiter) {
      join(gate, waiter);
      return;
    }
    dropCallsAndTimer(node);
    List<GateMemory.Part> before = gate.contents.lastParts();
    gate.prepare();
    join(gate, waiter);
    gate.askAnew(Stream.concat(differences.stream(), run.alertOver().stream()).distinct().toList());
    if (guards.premiseCounts()) {
      // Check the premise first, because an object that is gone cannot be previewed.
      gate.contents.keepLastParts(before);
      run.memory.premise.gates.add(node.path);
      run.readPremise();
      return;
    }
    prepare(node, before);
  }

  /** Prepares the approval requests that were waiting for the premise check. */
  void premiseRead() {
    List<String> waiting = List.copyOf(run.memory.premise.gates);
    run.memory.premise.gates.clear();
    for (String path : waiting) {
      Node node = run.tree.node(path);
      GateMemory gate = run.gate(node);
      Optional<PremiseMemory.Failure> problem = guards.premiseProblem();
      if (gate.state() != GateMemory.State.PREPARING || run.memory.isEnding()) {
        continue;
      }
      if (problem.isPresent()) {
        cannotAsk(node, CallFailure.reported(problem.get().code(), problem.get().whyText()));
      } else {
        List<GateMemory.Part> before = gate.contents.lastParts();
        gate.contents.keepLastParts(List.of());
        prepare(node, before);
      }
    }
  }

  private void prepare(Node node, List<GateMemory.Part> before) {
    GateMemory gate = run.gate(node);
    try {
      for (Node inside : approvals.inside(node)) {
        if (run.targetUnknown(inside)) {
          gate.contents.await(run.calls.lookUpTarget(ServiceCall.GATE_PLACE, node.path, inside));
        }
      }
    } catch (RunbookException e) {
      if (run.memory.follows(RuleChange.HELD_GATE_DROPS_ITS_LOOKUPS)) {
        dropCallsAndTimer(node);
      }
      gate.close();
      hold(node, e.error(), e.text());
      return;
    }
    if (gate.contents.awaited().isEmpty()) {
      plan(node, before);
    }
  }

  /** Records a step's target, and plans the approval request once all targets are known. */
  void placed(Receivers.Returned call, Target target) {
    Node node = call.node();
    GateMemory gate = run.gate(node);
    run.step(run.tree.node(call.subject())).inputs.placeOn(target);
    gate.contents.arrived(call.id());
    if (gate.contents.awaited().isEmpty()) {
      plan(node, List.of());
    }
  }

  private void plan(Node node, List<GateMemory.Part> before) {
    GateMemory gate = run.gate(node);
    Risk risk = Risk.REVERSIBLE;
    try {
      if (holdsForAlteredInput(node)) {
        return;
      }
      if (run.memory.follows(RuleChange.GATE_REFUSES_A_LIST_THAT_IS_TOO_LONG)) {
        new LoopLengths(run).check(approvals.inside(node));
      }
      gate.contents.pose(question(node) + shares(node));
      new TimeLimits(run, approvals).settle(node);
      long characters = 0;
      for (Node covered : approvals.covered(node)) {
        Step.Action action = covered.action();
        Risk own = run.tree.risk(covered);
        risk = own.atLeast(risk) ? own : risk;
        GateMemory.Part part =
            approvals
                .running(covered, before)
                .orElseGet(() -> approvals.plan(node, covered, action));
        gate.contents.add(part);
        characters += Json.write(Approvals.withoutCode(action.action(), part.input())).length();
        if (characters > MOST_MEGABYTES * 1_000_000L
            && run.memory.follows(RuleChange.GATE_REFUSES_TOO_MUCH)) {
          throw new RunbookException(
              RunbookError.VALUE_OUT_OF_BOUNDS, Text.of("gate.too-large", MOST_MEGABYTES));
        }
      }
    } catch (RunbookException e) {
      gate.close();
      hold(node, e.error(), e.text());
      return;
    }
    gate.contents.rate(risk);
    gate.addDifferences(Differences.ofPreviews(before, gate.contents));
    for (GateMemory.Part part : gate.contents.parts()) {
      Node covered = run.tree.node(part.path());
      if (canPreview(part) && !part.looked()) {
        gate.contents.await(part.path());
        run.calls.look(Purpose.GATE_LOOK, node.path, covered, GateBindings.known(part));
      } else if (!part.looked() && run.tree.declared(covered)) {
        gate.contents.await(part.path());
        run.calls.identify(node.path, covered, part.input());
      }
    }
    bindings.request(node);
    run.call(
        node.path,
        ServiceCall.GATE_POLICY,
        "",
        approvals.gateRequest(node),
        "who may pass the gate of " + run.templates.label(node));
  }

  private String question(Node gate) {
    String text = run.templates.text(gate, gate.gate().orElseThrow().ask());
    return run.memory.follows(RuleChange.GATE_TEXT_KEEPS_ITS_LINES)
        ? ShortText.of(String.join("\n", text.strip().lines().toList()), OpenApproval.LONGEST_ASK)
        : Run.cut(text, OpenApproval.LONGEST_ASK);
  }

  /** The author's question knows nothing of a rerun, so this adds its share of each list: (3/6). */
  private String shares(Node gate) {
    List<String> shares = new ArrayList<>();
    for (Node node :
        run.start.body().rerun().isPresent() ? approvals.inside(gate) : List.<Node>of()) {
      run.step(node)
          .loop
          .selection()
          .ifPresent(it -> shares.add(node.children.size() + "/" + it.listed()));
    }
    return shares.isEmpty()
        ? ""
        : " (" + String.join(", ", shares.stream().distinct().toList()) + ")";
  }

  /** Holds the refused action if a responder can override its inputs, and otherwise the gate. */
  private boolean holdsForAlteredInput(Node node) {
    Optional<AlteredInputs.Refused> refused = new AlteredInputs(run).among(approvals.inside(node));
    if (refused.isEmpty()) {
      return false;
    }
    close(node);
    Node step = refused.get().step();
    if (step != node && approvals.covered(node).contains(step)) {
      run.sayOfWaiters(run.gate(node), Text.of("approval.blocked", step.path));
      run.ends.hold(step, Hold.Kind.GATE, RunbookError.VALUE_ALTERED, refused.get().why(), false);
    } else {
      hold(node, RunbookError.VALUE_ALTERED, refused.get().why());
    }
    return true;
  }

  /** A script's preview shows where and as whom it runs, which does not depend on its variables. */
  private boolean canPreview(GateMemory.Part part) {
    Node node = run.tree.node(part.path());
    return run.tree.script(node)
        ? Collections.disjoint(part.deferred().keySet(), run.facts(node).targetFields())
        : part.deferred().isEmpty();
  }

  private void join(GateMemory gate, Node waiter) {
    gate.join(waiter.path);
    run.step(waiter).waitAtGate();
  }

  void hold(Node node, RunbookError code, Text why) {
    if (tests.isGateOfOptionalTest(node)) {
      run.ends.fail(node, code, why, StepState.FAILED);
      return;
    }
    for (String waiter : run.gate(node).waiters()) {
      run.ends.hold(run.tree.node(waiter), Hold.Kind.GATE, code, why, false);
    }
  }

  void looked(Receivers.Returned call, Look look) {
    Node node = call.node();
    String path = call.subject();
    GateMemory gate = run.gate(node);
    Node seen = run.tree.node(path);
    Step.Action action = seen.action();
    SortedMap<String, Object> facts = approvals.approvalFacts(seen, look);
    gate.contents
        .part(path)
        .ifPresent(part ->
            gate.contents.replace(
                new GateMemory.Part(
                    path,
                    approvals.planned(
                        seen,
                        action,
                        part.shown().input(),
                        facts,
                        look.effectTexts(),
                        look.fidelity()),
                    part.input(),
                    part.deferred(),
                    facts,
                    canPreview(part))));
    bound(call, look);
  }

  /** A step that has no preview can still bring warnings, which approvers must see. */
  void identified(Receivers.Returned call, Look look) {
    if (!look.effectTexts().isEmpty()
        && run.gate(call.node()).contents.part(call.subject()).isPresent()) {
      looked(call, look);
    } else {
      bound(call, look);
    }
  }

  private void bound(Receivers.Returned call, Look look) {
    GateMemory gate = run.gate(call.node());
    look.bound().forEach(gate.contents::bind);
    gate.contents.arrived(call.subject());
    prepared(call.node());
  }

  /**
   * A cleanup that cannot run now, as on a system that is not configured, holds up no change. It
   * stays unbound, so the run asks if it can run later.
   */
  void notBound(Receivers.Returned call, CallFailure failure) {
    if (failure.code() == RunbookError.FILE_UNPINNED) {
      cannotAsk(call.node(), failure);
    } else {
      bound(call, Look.of(new TreeMap<>(), List.of(), Fidelity.NONE));
    }
  }

  void policyKnown(Node node, GatePolicy policy) {
    run.gate(node).adopt(policy);
    prepared(node);
  }

  /** Handles a failed preview. Where possible it holds that step, so a responder can correct it. */
  void cannotLook(Receivers.Returned call, CallFailure failure) {
    Node node = call.node();
    Node seen = run.tree.node(call.subject());
    // A responder may have skipped the step since its preview began.
    boolean ended =
        approvals.hasEnded(seen)
            || seen.outwards().stream().anyMatch(run.dropped::isSkippedBeforeItsTurn);
    if (ended || tests.isAhead(seen)) {
      run.gate(node).contents.leaveOut(seen.path);
      run.gate(node).contents.arrived(seen.path);
      if (!ended) {
        run.ends.fail(seen, failure);
      }
      prepared(node);
      return;
    }
    boolean own = node == seen || seen.aside() || run.dryRun.on();
    if (own || !run.memory.follows(RuleChange.FAILED_PREVIEW_BELONGS_TO_ITS_STEP)) {
      cannotAsk(node, failure);
      return;
    }
    close(node);
    run.sayOfWaiters(run.gate(node), Text.of("approval.blocked", seen.path));
    Text why = Text.of("run.unprepared", failure.message());
    run.ends.hold(seen, Hold.Kind.GATE, failure.code(), why, false);
  }

  /**
   * Prepares an approval request again, after a responder retries the held step that blocked it.
   */
  void askAgain(Node held) {
    Node node = held.gatekeeper().orElseThrow();
    List<Node> waiters = run.gate(node).waiters().stream().map(run.tree::node).toList();
    if (waiters.isEmpty() || waiters.contains(held)) {
      ask(node, held, List.of());
      return;
    }
    StepMemory step = run.step(held);
    step.backToStart();
    boolean onlyAtGate = run.memory.follows(RuleChange.RETRY_WAKES_ONLY_STEPS_AT_THE_GATE);
    waiters.stream()
        .filter(waiter -> !onlyAtGate || run.step(waiter).phase() instanceof StepPhase.AtGate)
        .forEach(waiter -> ask(node, waiter, List.of()));
  }

  /** Handles a failed policy lookup, target lookup, preview or premise check. */
  void cannotAsk(Node node, CallFailure failure) {
    close(node);
    if (run.dryRun.on()) {
      run.gate(node).passInDryRun(run.now);
      run.dryRun.notShown(node, failure.message());
      return;
    }
    hold(node, failure.code(), Text.of("run.unprepared", failure.message()));
  }

  private void prepared(Node node) {
    GateMemory gate = run.gate(node);
    if (gate.policy().isEmpty() || !gate.contents.awaited().isEmpty()) {
      return;
    }
    if (run.dryRun.on()) {
      gate.passInDryRun(run.now);
      run.dryRun.shown(node);
      return;
    }
    if (!claims.begin(node)) {
      open(node, Optional.empty());
    }
  }

  /**
   * Goes on with the answer about standing approvals. The call's subject is the request's digest.
   */
  void claimed(Receivers.Returned call, StandingClaim.Verdict verdict) {
    GateMemory gate = run.gate(call.node());
    gate.askAnew(Stream.concat(verdict.why().stream(), gate.differences().stream()).toList());
    open(
        call.node(),
        verdict
            .proof()
            .filter(_ -> approvals.complete(call.node()).digest().equals(call.subject())));
  }

  private void open(Node node, Optional<StandingProof> standing) {
    GateMemory gate = run.gate(node);
    Optional<ApprovalWindow> window = new ApprovalValidity(run).window(node);
    List<Text> sentences =
        Stream.concat(
                Stream.of(Text.of("approval.request-fact", gate.contents.ask())),
                run.alertOver().stream())
            .toList();
    gate.contents.complete(approvals.asides(node, gate.contents.parts()));
    tests.skipBeforeContainment(gate, reviews);
    gate.open(approvals.cover(node), sentences, Differences.lines(gate.contents), window, run.now);
    if (reviews.contains(gate, gate.contents.parts())) {
      pass(gate, Optional.empty());
      reviews.contained(node);
      return;
    }
    if (standing.isPresent()) {
      pass(gate, standing);
      run.note(
          Text.of(
              "standing.passed",
              standing.get().request().body().id(),
              String.join(", ", standing.get().grantors())));
      return;
    }
    timers.begin(node);
    run.sayOfWaiters(gate, Text.of("run.asks", gate.contents.ask()));
  }

  /** Marks the gate as passed. {@code Walker.atGate} resumes the waiting steps in the next walk. */
  void pass(GateMemory gate, Optional<StandingProof> standing) {
    gate.pass(standing, run.now);
    run.sayOfWaiters(gate, Text.EMPTY);
  }

  void expired(Node node) {
    if (!timers.exhausted(node)) {
      return;
    }
    close(node);
    GateMemory gate = run.gate(node);
    int needed = gate.policy().orElseThrow().approvals().size();
    hold(
        node,
        RunbookError.QUESTION_CLOSED,
        gate.approved().isEmpty()
            ? Text.of("run.silence")
            : Text.of(
                "approval.too-few-in-time",
                needed - gate.missing().size(),
                needed,
                ValueText.approvers(gate.missing())));
  }

  /** Closes the approval request, and cancels its timer and the calls that prepare it. */
  void close(Node node) {
    dropCallsAndTimer(node);
    run.gate(node).close();
  }

  void dropCallsAndTimer(Node node) {
    timers.end(run.gate(node));
    run.memory.premise.gates.remove(node.path);
    run.memory
        .pending
        .ids(it -> it.path().equals(node.path) && PREPARING.contains(it.purpose()))
        .forEach(run::dropCall);
  }
}
