package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.protocol.standing.StandingClaim;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.asked.RightsWarning;
import dev.tasuki.runs.view.parts.ExcludedApprover;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.changes.Try;
import dev.tasuki.workflows.interpreter.context.CauseDoubts;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Receivers;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.guards.Guards;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Requests approvals, counts decisions, and ensures that what runs is what was approved. */
public final class Gatekeeper {
  private static final int KEPT_EFFECTS = 6;
  private static final int LONGEST_EFFECT = 300;

  private final Run run;
  private final Approvals approvals;
  private final ApprovalRequests requests;
  private final GateDecisions decisions;

  public Gatekeeper(Run run, Guards guards) {
    this.run = run;
    this.approvals = new Approvals(run);
    GateTimers timers = new GateTimers(run);
    GateReviews reviews = new GateReviews(run, timers);
    this.requests = new ApprovalRequests(run, guards, approvals, timers, reviews);
    this.decisions = new GateDecisions(run, requests, reviews);
    Receivers on = run.receivers;
    on.callAbout(
        Purpose.GATE_PLACE,
        Target.class,
        requests::placed,
        (call, failure) -> requests.cannotAsk(call.node(), failure));
    on.callAbout(Purpose.GATE_LOOK, Look.class, requests::looked, requests::cannotLook);
    on.callAbout(Purpose.GATE_BINDING, Look.class, requests::identified, requests::notBound);
    on.call(Purpose.GATE_POLICY, GatePolicy.class, requests::policyKnown, requests::cannotAsk);
    on.callAbout(
        Purpose.GATE_STANDING,
        StandingClaim.Verdict.class,
        requests::claimed,
        (call, failure) -> requests.claimed(call, StandingClaims.unanswered(failure)));
    on.timer(Purpose.GATE_REMINDER, timers::remind);
    on.timer(Purpose.GATE_EXPIRES, requests::expired);
    on.call(
        Purpose.PAGE,
        Paged.class,
        (_, paged) -> timers.paged(paged),
        (_, failure) -> run.note(Text.of("run.partly-paged", failure.message())));
    on.call(Purpose.REVIEW, Object.class, (_, _) -> reviews.reviewAsked(), reviews::reviewFailed);
  }

  /** Requests approval for the gate's own step, or for one inside whose approval is invalid. */
  public void ask(Node gate, Node waiter, List<Text> differences) {
    requests.ask(gate, waiter, differences);
  }

  /** Whether the gate's step goes on without a request, because its loops are empty. */
  public boolean hasNothingToAsk(Node gate) {
    return new EmptyGates(run, approvals).includes(gate);
  }

  /** Requests approval again for a step at a closed gate, unless a held step blocks that gate. */
  public void reopenIfClosed(Node waiter) {
    Optional<Node> gate =
        waiter.gatekeeper().filter(it -> run.gate(it).state() == GateMemory.State.CLOSED);
    if (gate.isPresent()
        && run.memory.follows(RuleChange.CLOSED_GATE_ASKS_AGAIN)
        && run.holds().entrySet().stream()
            .noneMatch(it ->
                it.getValue().kind() == Hold.Kind.GATE
                    && run.tree.node(it.getKey()).gatekeeper().equals(gate))) {
      ask(gate.get(), waiter, run.gate(gate.get()).whyAskedAnew());
    }
  }

  public void askAgain(Node held) {
    requests.askAgain(held);
  }

  /** Whether this revision of the gate's approval request is open. */
  public boolean asks(String path, int revision) {
    GateMemory gate = run.memory.gates().get(path);
    return gate != null && gate.isOpen() && gate.revision() == revision;
  }

  /** Reissues an open approval request under the current policy, and discards its approvals. */
  public void askByCurrentPolicy(Node gate, Person person) {
    reissue(gate, List.of(Text.of("approval.asked-again-by", person.name())));
  }

  private void reissue(Node gate, List<Text> why) {
    ask(gate, run.tree.node(run.gate(gate).waiters().getFirst()), why);
  }

  public void premiseRead() {
    requests.premiseRead();
  }

  public void close(Node gate) {
    requests.close(gate);
  }

  /** Gives up the gate's request or approval, if it has one. Its next request says why. */
  public void invalidate(Node node, Text why) {
    GateMemory gate = run.gate(node);
    if (gate.asking() || gate.hasPassed()) {
      requests.close(node);
      gate.voidApprovals(why);
    }
  }

  /** Like {@link #invalidate}, but the next request says why even if it is the gate's first. */
  public void requireAnew(Node node, Text why) {
    requests.close(node);
    run.gate(node).voidApprovals(why);
  }

  /** Says so if the step's own gate has passed too long ago. */
  public Optional<Text> lapseOf(Node node) {
    return run.gate(node).hasPassed() ? new ApprovalValidity(run).tooOld(node) : Optional.empty();
  }

  /** A reset may have lost a denial or an abort, so no decision from before it counts. */
  public void invalidateAfterReset() {
    new TreeMap<>(run.memory.gates())
        .forEach((path, gate) -> {
          if (gate.hasPassed()) {
            gate.closeAfterReset();
          } else if (gate.asking() && !gate.decisions().isEmpty() && !gate.waiters().isEmpty()) {
            reissue(run.tree.node(path), List.of(GateMemory.RESET));
          }
        });
  }

  /** A worker has refused the step's approval, perhaps because it found other files. */
  public void askAfterRefusal(Node node, Text why, List<Rebinding> found) {
    Node gate = node.gatekeeper().orElseThrow();
    run.gate(gate).contents.noteOtherFiles(found);
    ask(gate, node, List.of(why));
  }

  public void check(DecisionRecord decision, Instant now, boolean late) {
    decisions.check(decision, now, late);
  }

  public void decided(Signed<DecisionRecord> decision) {
    decisions.decided(decision);
  }

  /** Whether a valid approval covers the step's current inputs. If not, requests a new one. */
  public boolean confirmInputs(Node node) {
    Node gate = node.gatekeeper().orElseThrow();
    if (!run.gate(gate).hasPassed()) {
      ask(gate, node, run.gate(gate).whyAskedAnew());
      return false;
    }
    List<Text> differences =
        approvals.differences(gate, node, run.step(node).inputs.values(), Optional.empty());
    Optional<Text> old =
        new ApprovalValidity(run)
            .tooOld(gate)
            .or(() -> StandingClaims.whyNoLonger(run, run.gate(gate), node));
    if (!differences.isEmpty() || old.isPresent()) {
      ask(gate, node, old.map(List::of).orElse(differences));
      return false;
    }
    return true;
  }

  /**
   * Whether a step that is bound to a standing approval has to pass {@link #confirmInputs} again.
   * Its premise and guards are read after that check, and may diagnose.
   */
  public boolean isInDoubt(Node node) {
    return run.step(node)
            .tries
            .approval()
            .flatMap(it -> run.gate(run.tree.node(it.gate())).standing(it.revision()))
            .isPresent()
        && new CauseDoubts(run).about(node).isPresent();
  }

  /** Like {@link #confirmInputs}, for a preview's facts. A match binds the step to the approval. */
  public boolean confirmFacts(Node node, Look look) {
    StepMemory step = run.step(node);
    Node gate = node.gatekeeper().orElseThrow();
    if (run.memory.follows(RuleChange.PREVIEWED_STEP_WAITS_FOR_A_REOPENED_GATE)
        && !run.gate(gate).hasPassed()) {
      ask(gate, node, run.gate(gate).whyAskedAnew());
      return false;
    }
    List<Text> differences =
        approvals.differences(gate, node, step.inputs.values(), Optional.of(look));
    if (!differences.isEmpty()) {
      ask(gate, node, differences);
      return false;
    }
    runOn(
        node,
        approvals.approvedFacts(gate, node).orElse(approvals.approvalFacts(node, look)),
        look.effectTexts());
    return true;
  }

  /**
   * Gives the step the facts that approvers saw, for its handler to compare.
   *
   * @return false if they saw none, because its inputs were not known yet
   */
  public boolean useApprovedFacts(Node node) {
    Node gate = node.gatekeeper().orElseThrow();
    var facts = approvals.approvedFacts(gate, node);
    List<Text> effects =
        run.gate(gate)
            .contents
            .part(node.path)
            .map(it -> it.shown().effectTexts())
            .orElse(List.of());
    facts.ifPresent(seen -> runOn(node, seen, effects));
    return facts.isPresent();
  }

  private void runOn(Node node, SortedMap<String, Object> facts, List<Text> effects) {
    Node gate = node.gatekeeper().orElseThrow();
    StepMemory step = run.step(node);
    step.inputs.approve(
        facts,
        ShortList.ofTexts(RightsWarning.otherEffects(effects), KEPT_EFFECTS).stream()
            .map(it -> it.cut(LONGEST_EFFECT))
            .toList());
    step.tries.approve(new Try.Approval(gate.path, run.gate(gate).revision()));
    run.gate(gate).workedBetween(run.now, run.now);
  }

  /**
   * Checks the premise again, and reissues open approval requests with a notice that the alert has
   * resolved. A decision on an earlier revision is then refused.
   */
  public void alertResolved(Instant at) {
    if (!run.memory.follows(RuleChange.RESOLVED_ALERT_IS_HEARD)
        || run.start.body().alert().isEmpty()
        || run.memory.alertResolved().isPresent()) {
      return;
    }
    run.memory.resolveAlert(at);
    run.children().forEach(child -> run.orders.add(new RunOrder.TellAlertOver(child, at)));
    if (run.memory.isEnding()) {
      return;
    }
    run.readPremise();
    for (Map.Entry<String, GateMemory> entry : List.copyOf(run.memory.gates().entrySet())) {
      GateMemory gate = entry.getValue();
      if (gate.asking() && !gate.waiters().isEmpty()) {
        reissue(run.tree.node(entry.getKey()), run.alertOver().stream().toList());
      }
    }
  }

  public List<OpenApproval> shown() {
    List<OpenApproval> shown = new ArrayList<>();
    List<Node> open = run.tree.inOrder(run.memory.gates(), GateMemory::isOpen);
    List<ExcludedApprover> excluded = open.isEmpty() ? List.of() : decisions.excluded.all();
    for (Node node : open) {
      GateMemory gate = run.gate(node);
      shown.add(
          gate.shown(
              node.path,
              GateDecisions.toType(run, node, gate),
              gate.contents.cleanups().stream().map(CoveredCleanup::shown).toList(),
              excluded,
              new TimeLimits(run, approvals).shown(node)));
    }
    return shown;
  }
}
