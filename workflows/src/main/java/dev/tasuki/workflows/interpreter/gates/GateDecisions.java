package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.ExcludedApprover;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates and counts approvers' decisions. */
final class GateDecisions {
  private static final int DIFFERENCES = 10;

  private final Run run;
  private final ApprovalRequests requests;
  private final GateReviews reviews;
  final ExcludedApprovers excluded;

  GateDecisions(Run run, ApprovalRequests requests, GateReviews reviews) {
    this.run = run;
    this.requests = requests;
    this.reviews = reviews;
    this.excluded = new ExcludedApprovers(run.memory, run.start.body(), run.tree);
  }

  /**
   * Validates a decision, without side effects.
   *
   * @param late whether it came as a signal because no worker answered. A replay validates it
   *     again, so a run on the first rules keeps the original rule: nobody who answered a form may
   *     decide
   */
  void check(DecisionRecord decision, Instant now, boolean late) {
    run.clicks.checkRun(decision.workflowId(), decision.firstRunId());
    if (run.clicks.told(decision.clickId(), decision.person()).isPresent()) {
      return;
    }
    String path = decision.gate();
    GateMemory gate = run.memory.gates().get(path);
    if (gate == null || gate.revision() == 0) {
      throw new RunbookException(
          RunbookError.QUESTION_CLOSED, Text.of("decision.unknown-gate", path, openRequests()));
    }
    if (gate.isOpen() && !gate.isMeantBy(decision)) {
      throw changed(decision, gate);
    }
    if (!gate.isOpen() || gate.expires().map(e -> !now.isBefore(e)).orElse(false)) {
      throw new RunbookException(RunbookError.QUESTION_CLOSED, closed(path, gate));
    }
    if (!late
        && decision.verdict() == Verdict.APPROVE
        && !run.memory.follows(RuleChange.GATE_REFUSES_A_LIST_THAT_IS_TOO_LONG)) {
      new LoopLengths(run).checkLeftOutOf(run.tree.node(path));
    }
    boolean actedFor =
        run.start.body().agent().isPresent()
            && run.start.body().requester().name().equals(decision.person().name());
    if (decision.breakGlass() && !actedFor) {
      GateReviews.check(decision, gate);
      return;
    }
    Person person = decision.person();
    boolean anyForm =
        late && !run.memory.follows(RuleChange.LATE_DECISIONS_HAVE_THE_SAME_EXCLUSIONS);
    Optional<ExcludedApprover> barred = excluded.find(person.name(), anyForm);
    if (barred.isPresent()) {
      throw new RunbookException(
          RunbookError.REQUESTER_EXCLUDED, ExcludedApprovers.inWords(barred.get()));
    }
    if (!Quorum.mayDecide(gate.policy().orElseThrow(), person)) {
      throw new RunbookException(
          RunbookError.NOT_APPROVER,
          Text.of(
              "decision.not-approver",
              person.name(),
              ValueText.approvers(gate.policy().get().approvals()),
              run.reference.workflowId() + " " + path));
    }
    if (gate.decisions().stream().anyMatch(d -> d.body().person().name().equals(person.name()))) {
      throw new RunbookException(
          RunbookError.ALREADY_DECIDED, Text.of("refused.twice", person.name()));
    }
    String toType = toType(run, run.tree.node(path), gate);
    // Programs may still send "none" for a run without a target.
    boolean confirmed =
        decision.confirmation().equals(toType)
            || (!toType.isEmpty()
                && decision.confirmation().equals(run.target(run.tree.node(path)).name()));
    if (decision.verdict() == Verdict.APPROVE && !confirmed) {
      String typed = Run.cut(decision.confirmation(), 100);
      throw new RunbookException(
          RunbookError.CONFIRMATION_MISSING,
          toType.isEmpty()
              ? Text.of("decision.unexpected-confirmation", typed)
              : Text.of("decision.needs-confirmation", toType, typed));
    }
    if (decision.verdict() == Verdict.DENY && decision.reason().isBlank()) {
      throw new RunbookException(RunbookError.REASON_MISSING, Text.of("refused.reason"));
    }
  }

  /** What an approver must type: the target's name for an irreversible change, otherwise empty. */
  static String toType(Run run, Node node, GateMemory gate) {
    if (!gate.contents.risk().equals(Risk.IRREVERSIBLE.word())) {
      return "";
    }
    return !run.target(node).isPlace()
            && run.memory.follows(RuleChange.RUNBOOK_IS_TYPED_WITHOUT_A_TARGET)
        ? run.runbook.definition().id()
        : run.target(node).name();
  }

  private RunbookException changed(DecisionRecord decision, GateMemory gate) {
    int shown = gate.revisionSeenBy(decision);
    Set<String> now = new LinkedHashSet<>(gate.linesOf(gate.revision()).orElse(List.of()));
    Set<String> then = new LinkedHashSet<>(gate.linesOf(shown).orElse(List.of()));
    List<Text> differing = new ArrayList<>();
    then.stream()
        .filter(l -> !now.contains(l))
        .forEach(l -> differing.add(Text.of("difference.was", gate.askedText(l))));
    now.stream()
        .filter(l -> !then.contains(l))
        .forEach(l -> differing.add(Text.of("difference.is", gate.askedText(l))));
    List<Text> lines =
        new ArrayList<>(
            ShortList.ofTexts(differing.isEmpty() ? gate.differences() : differing, DIFFERENCES));
    lines.addFirst(
        gate.linesOf(shown).isPresent() && shown != gate.revision()
            ? Text.of("refused.outdated", shown, gate.revision())
            : Text.of("decision.old-revision", Text.of("decision.other-request"), gate.revision()));
    return new RunbookException(RunbookError.QUESTION_CHANGED, Text.join("\n", lines));
  }

  private Text closed(String path, GateMemory gate) {
    return switch (gate.state()) {
      case PASSED -> Text.of("refused.approved", path, names(gate));
      case DENIED -> Text.of("refused.denied", path, names(gate));
      case PREPARING -> Text.of("refused.preparing", path);
      case OPEN -> Text.of("refused.expired", path);
      case CLOSED ->
          run.memory
              .ending()
              .map(ending -> Text.of("decision.run-ending", path, ending.messageText()))
              .orElseGet(() -> Text.of("refused.closed", path));
    };
  }

  private static String names(GateMemory gate) {
    return String.join(", ", gate.decisions().stream().map(d -> d.body().person().name()).toList());
  }

  private Text openRequests() {
    return ValueText.paths(run.memory.gates(), GateMemory::isOpen, Text.of("value.none"));
  }

  void decided(Signed<DecisionRecord> signed) {
    DecisionRecord decision = signed.body();
    if (run.clicks.told(decision.clickId(), decision.person()).isPresent()) {
      return;
    }
    Node node = run.tree.node(decision.gate());
    count(node, signed);
    run.clicks.count(decision.clickId(), decision.person(), answer(decision, run.gate(node)));
  }

  private static Text answer(DecisionRecord decision, GateMemory gate) {
    if (decision.verdict() == Verdict.DENY) {
      return Text.of("answer.denied");
    }
    int needed = gate.policy().orElseThrow().approvals().size();
    return gate.hasPassed()
        ? Text.of("answer.approved")
        : Text.of(
            "decision.counted",
            needed - gate.missing().size(),
            needed,
            ValueText.approvers(gate.missing()));
  }

  private void count(Node node, Signed<DecisionRecord> decision) {
    GateMemory gate = run.gate(node);
    gate.count(decision);
    if (decision.body().verdict() == Verdict.DENY) {
      requests.dropCallsAndTimer(node);
      denied(node, decision.body());
      return;
    }
    run.memory.losses.ruleOutLostAbort();
    if (decision.body().breakGlass()) {
      reviews.broken(node, decision.body());
    }
    if (decision.body().breakGlass()
        || Quorum.reached(gate.policy().orElseThrow(), gate.approved())) {
      requests.dropCallsAndTimer(node);
      requests.pass(gate, Optional.empty());
    }
  }

  private boolean isAtWork(Node node, List<Node> waiters) {
    return switch (run.step(node).phase()) {
      case StepPhase.Idle _, StepPhase.Over _ -> false;
      case StepPhase.Inside _ -> node.children.stream().anyMatch(child -> isAtWork(child, waiters));
      case StepPhase _ -> !waiters.contains(node) || run.step(node).tries.unknown();
    };
  }

  private void denied(Node node, DecisionRecord decision) {
    List<Node> waiters = run.gate(node).waiters().stream().map(run.tree::node).toList();
    Text said = Text.of("run.denied", decision.person().name(), decision.reason());
    // Denying a retry does not resolve whether the lost attempt took effect.
    boolean doubt = waiters.stream().anyMatch(run::inDoubt);
    OnDenied written = node.gate().orElseThrow().onDenied();
    boolean leavesWork =
        written == OnDenied.CONTINUE
            && run.memory.follows(RuleChange.DENIAL_LEAVES_NO_BRANCH_BEHIND)
            && isAtWork(node, waiters);
    switch (doubt || leavesWork ? OnDenied.HOLD : written) {
      case UNDO -> {
        waiters.forEach(waiter -> run.over(waiter, StepState.DENIED, said));
        run.step(node).deny();
        run.end(RunState.DENIED, said, true);
      }
      case HOLD -> requests.hold(node, RunbookError.NOT_ALLOWED, said);
      case CONTINUE -> {
        waiters.forEach(waiter -> run.over(waiter, StepState.DENIED, said));
        if (!waiters.contains(node)) {
          run.over(node, StepState.DENIED, said);
        }
      }
    }
  }
}
