package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.runs.signed.ContainFirst;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import java.util.List;
import java.util.Optional;

/** Pages reviewers and requests a review when break-glass or containment bypasses a gate. */
final class GateReviews {
  private final Run run;
  private final GateTimers timers;

  GateReviews(Run run, GateTimers timers) {
    this.run = run;
    this.timers = timers;
  }

  /** Throws unless the user may use break-glass. It has no side effects. */
  static void check(DecisionRecord decision, GateMemory gate) {
    if (decision.verdict() != Verdict.APPROVE) {
      throw refused(Text.of("break-glass.for-denial"));
    }
    BreakGlass rule =
        gate.policy()
            .orElseThrow()
            .breakGlass()
            .orElseThrow(() -> refused(Text.of("break-glass.not-allowed", gate.contents.risk())));
    if (!decision.person().groups().contains(rule.group())) {
      throw refused(Text.of("break-glass.not-member", decision.person().name(), rule.group()));
    }
    if (decision.reason().isBlank()) {
      throw new RunbookException(RunbookError.REASON_MISSING, Text.of("reason.glass"));
    }
  }

  private static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.BREAK_GLASS_REFUSED, why);
  }

  void broken(Node node, DecisionRecord decision) {
    String person = decision.person().name();
    String review = run.gate(node).policy().orElseThrow().breakGlass().orElseThrow().review();
    run.note(Text.of("break-glass.note", node.path, person, Run.cut(decision.reason(), 200)));
    timers.page(node, "break-glass", List.of(review), Text.of("break-glass.page", person));
    ask(node, decision, review);
  }

  /** Whether {@code contain-first} lets these steps start unapproved, to be reviewed later. */
  boolean contains(GateMemory gate, List<GateMemory.Part> parts) {
    return !parts.isEmpty()
        && run.start.body().agent().isEmpty()
        && gate.policy()
            .flatMap(GatePolicy::contain)
            .filter(rule ->
                parts.stream().allMatch(part -> rule.covers(part.shown().action(), false))
                    && gate.contents.cleanups().stream()
                        .allMatch(aside -> rule.covers(aside.action(), true)))
            .isPresent();
  }

  void contained(Node node) {
    ContainFirst rule = run.gate(node).policy().flatMap(GatePolicy::contain).orElseThrow();
    run.note(Text.of("contain-first.note", node.path, rule.review()));
    timers.page(node, "contain-first", List.of(rule.review()), Text.of("contain-first.page"));
    review(
        node,
        new BrokenGate(
            run.reference.workflowId(),
            run.reference.firstRunId(),
            run.reference.runbook(),
            node.path,
            run.gate(node).contents.ask(),
            run.start.body().accountable().name(),
            "contained first",
            rule.review(),
            run.now,
            Optional.of(rule.within()),
            rule.behind()));
  }

  private void ask(Node node, DecisionRecord decision, String review) {
    review(
        node,
        new BrokenGate(
            run.reference.workflowId(),
            run.reference.firstRunId(),
            run.reference.runbook(),
            node.path,
            run.gate(node).contents.ask(),
            decision.person().name(),
            decision.reason(),
            review,
            decision.at()));
  }

  private void review(Node node, BrokenGate gate) {
    run.call(
        node.path,
        ServiceCall.REVIEW,
        "",
        gate,
        "has the passage of " + run.templates.label(node) + " reviewed");
  }

  void reviewAsked() {
    run.note(Text.of("run.review", "tasuki review " + run.reference.workflowId()));
  }

  /** Notes that the review request failed permanently, or after an hour of retries. */
  void reviewFailed(Node node, CallFailure failure) {
    run.note(Text.of("break-glass.review-failed", node.path, failure.message()));
  }
}
