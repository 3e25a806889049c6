package dev.tasuki.interpreter.gates;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.interpreter.context.Node;
import dev.tasuki.interpreter.context.Run;
import dev.tasuki.interpreter.context.ValueText;
import dev.tasuki.interpreter.state.GateMemory;
import dev.tasuki.interpreter.state.RuleChange;
import dev.tasuki.message.ShortList;
import dev.tasuki.policy.Quorum;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.DecisionRecord;
import dev.tasuki.record.Person;
import dev.tasuki.record.Signed;
import dev.tasuki.record.Verdict;
import dev.tasuki.run.RunState;
import dev.tasuki.run.RunView;
import dev.tasuki.run.StepState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Where people's decisions come in: checked first, then counted. */
final class GateDecisions {
  private static final int DIFFERENCES = 10;

  private final Run run;
  private final GateQuestions questions;
  private final GateReviews reviews;

  GateDecisions(Run run, GateQuestions questions, GateReviews reviews) {
    this.run = run;
    this.questions = questions;
    this.reviews = reviews;
  }

  /**
   * Changes nothing.
   *
   * @param late it was left while no worker answered. A replay decides about it again, so that a
   *     run with the first rules keeps to the first rule about forms: whoever answered one cannot
   *     decide
   */
  void check(DecisionRecord decision, Instant now, boolean late) {
    run.clicks.checkRun(decision.workflowId(), decision.firstRunId());
    if (run.clicks.told(decision.clickId(), decision.person()).isPresent()) {
      return;
    }
    String path = decision.gate();
    GateMemory gate = run.memory.gates.get(path);
    if (gate == null || gate.revision == 0) {
      throw new RunbookException(
          RunbookError.QUESTION_CLOSED,
          "the run asks nothing at \"" + path + "\"; open questions: " + openQuestions());
    }
    if (gate.state == GateMemory.State.OPEN
        && (decision.revision() != gate.revision || !decision.digest().equals(gate.digest))) {
      throw changed(decision, gate);
    }
    if (gate.state != GateMemory.State.OPEN
        || gate.expires.map(e -> !now.isBefore(e)).orElse(false)) {
      throw new RunbookException(RunbookError.QUESTION_CLOSED, closed(path, gate));
    }
    if (decision.breakGlass()) {
      GateReviews.check(decision, gate);
      return;
    }
    Person person = decision.person();
    boolean anyForm =
        late && !run.memory.follows(RuleChange.LATE_DECISIONS_HAVE_THE_SAME_EXCLUSIONS);
    Optional<RunView.Excluded> excluded = ExcludedPeople.find(run, person.name(), anyForm);
    if (excluded.isPresent()) {
      throw new RunbookException(
          RunbookError.REQUESTER_EXCLUDED, ExcludedPeople.inWords(excluded.get()));
    }
    if (!Quorum.mayDecide(gate.policy.orElseThrow(), person)) {
      throw new RunbookException(
          RunbookError.NOT_APPROVER,
          "\"%s\" is in none of the groups that may decide: %s. If tasuki.yml has changed since it was asked, have it asked again: tasuki retry %s %s"
              .formatted(
                  person.name(),
                  ValueText.approvers(gate.policy.get().approvals()),
                  run.reference.workflowId(),
                  path));
    }
    if (gate.decisions.stream().anyMatch(d -> d.body().person().name().equals(person.name()))) {
      throw new RunbookException(
          RunbookError.ALREADY_DECIDED,
          "\"" + person.name() + "\" has decided this question; another person is needed");
    }
    String toType = toType(run, run.tree.node(path), gate);
    if (decision.verdict() == Verdict.APPROVE && !decision.confirmation().equals(toType)) {
      throw new RunbookException(
          RunbookError.CONFIRMATION_MISSING,
          toType.isEmpty()
              ? "\""
                  + Run.cut(decision.confirmation(), 100)
                  + "\" was typed where nothing is to be typed"
              : "what this approves cannot be taken back: type the name of the target, \""
                  + toType
                  + "\", to approve it; \""
                  + Run.cut(decision.confirmation(), 100)
                  + "\" was typed");
    }
    if (decision.verdict() == Verdict.DENY && decision.reason().isBlank()) {
      throw new RunbookException(
          RunbookError.REASON_MISSING, "to deny needs a reason; say why in one sentence");
    }
  }

  /** What who approves has to type: where nothing can be taken back, the name of the place. */
  static String toType(Run run, Node node, GateMemory gate) {
    return gate.risk.equals(Risk.IRREVERSIBLE.word()) ? run.target(node).name() : "";
  }

  private RunbookException changed(DecisionRecord decision, GateMemory gate) {
    List<String> now = gate.asked.getOrDefault(gate.revision, List.of());
    Integer shown =
        gate.digests.entrySet().stream()
            .filter(e -> e.getValue().equals(decision.digest()))
            .map(e -> e.getKey())
            .reduce((_, last) -> last)
            .orElse(decision.revision());
    List<String> then = gate.asked.getOrDefault(shown, List.of());
    List<String> differing = new ArrayList<>();
    then.stream().filter(l -> !now.contains(l)).forEach(l -> differing.add("was: " + l));
    now.stream().filter(l -> !then.contains(l)).forEach(l -> differing.add("is: " + l));
    String lines = String.join("\n", ShortList.of(differing, DIFFERENCES));
    String what =
        gate.asked.containsKey(shown) && shown != gate.revision
            ? "the decision is about revision " + shown + " of this question"
            : "the decision is about another question than the one that is open";
    return new RunbookException(
        RunbookError.QUESTION_CHANGED,
        "%s; open is revision %s; look at it again and decide anew%s"
            .formatted(what, gate.revision, lines.isEmpty() ? "" : "\n" + lines));
  }

  private String closed(String path, GateMemory gate) {
    return "the question at \""
        + path
        + "\" is "
        + switch (gate.state) {
          case PASSED -> "answered: approved by " + names(gate);
          case DENIED -> "answered: denied by " + names(gate);
          case PREPARING -> "being prepared again, since something changed; look in a moment";
          case OPEN -> "expired; retry asks it again";
          case CLOSED ->
              run.memory
                  .ending
                  .map(ending -> "closed, since the run ends: " + ending.message())
                  .orElse("closed; retry asks it again, if the run is held there");
        };
  }

  private static String names(GateMemory gate) {
    return String.join(", ", gate.decisions.stream().map(d -> d.body().person().name()).toList());
  }

  private String openQuestions() {
    return ValueText.paths(run.memory.gates, gate -> gate.state == GateMemory.State.OPEN, "none");
  }

  void decided(Signed<DecisionRecord> signed) {
    DecisionRecord decision = signed.body();
    if (run.clicks.told(decision.clickId(), decision.person()).isPresent()) {
      return;
    }
    Node node = run.tree.node(decision.gate());
    count(node, signed);
    GateMemory gate = run.gate(node);
    String answer =
        decision.verdict() == Verdict.DENY
            ? "Denied."
            : gate.state == GateMemory.State.PASSED
                ? "Approved. The run goes on."
                : "Counted: %d of %d approvals. Still needed: %s."
                    .formatted(
                        gate.policy.orElseThrow().approvals().size() - gate.missing().size(),
                        gate.policy.orElseThrow().approvals().size(),
                        ValueText.approvers(gate.missing()));
    run.clicks.count(decision.clickId(), decision.person(), answer);
  }

  private void count(Node node, Signed<DecisionRecord> decision) {
    GateMemory gate = run.gate(node);
    gate.decisions.add(decision);
    if (decision.body().verdict() == Verdict.DENY) {
      questions.close(node);
      gate.state = GateMemory.State.DENIED;
      denied(node, decision.body());
      return;
    }
    if (decision.body().breakGlass()) {
      reviews.broken(node, decision.body());
    }
    if (decision.body().breakGlass()
        || Quorum.reached(gate.policy.orElseThrow(), gate.approved())) {
      questions.close(node);
      questions.pass(gate);
    }
  }

  private void denied(Node node, DecisionRecord decision) {
    List<Node> waiters = run.gate(node).waiters.stream().map(run.tree::node).toList();
    String said = decision.person().name() + " denied it: " + decision.reason();
    switch (node.gate().orElseThrow().onDenied()) {
      case UNDO -> {
        waiters.forEach(waiter -> run.over(waiter, StepState.DENIED, said));
        run.step(node).deny();
        run.end(RunState.DENIED, said, true);
      }
      case HOLD -> questions.hold(node, RunbookError.NOT_ALLOWED, said);
      case CONTINUE -> {
        waiters.forEach(waiter -> run.over(waiter, StepState.DENIED, said));
        if (!waiters.contains(node)) {
          run.over(node, StepState.DENIED, said);
        }
      }
    }
  }
}
