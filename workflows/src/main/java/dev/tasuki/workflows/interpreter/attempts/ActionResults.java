package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.EvidenceReference;
import dev.tasuki.protocol.activity.EvidenceRequest;
import dev.tasuki.protocol.activity.Keeping;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.StoredEvidence;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.CauseDoubts;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.ReportedFailures;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Processes an action's result: {@code keep}, {@code until} and evidence. */
final class ActionResults {
  private final Run run;
  private final SlowReads slowReads;

  ActionResults(Run run) {
    this.run = run;
    this.slowReads = new SlowReads(run);
  }

  void answered(Node node, ActionAnswer answer) {
    if (slowReads.deservesRepeat(node, answer)) {
      slowReads.repeat(node);
      return;
    }
    StepMemory step = run.step(node);
    step.result.answer(answer.kept() ? new TreeMap<>() : answer.output());
    run.size.changed(node.path);
    step.tries.lacksResult(false);
    if (answer.changed()) {
      step.inputs.reach(answer.reached());
    }
    run.undoValues.answered(node, answer);
    new CleanUpCalls(run).succeeded(node);
    step.result.seal(answer.evidence());
    step.tries.succeed(
        answer.changed()
            || (step.tries.changed()
                && step.tries.began()
                && run.memory.follows(RuleChange.RETRY_KEEPS_THE_CHANGE)));
    step.result.advise(answer.advice());

    step.calls.end();
    step.resets.forgetBlocking();
    step.clearError();
    step.result.reportFailure(
        new ReportedFailures(run.memory, run.runbook, run.tree).in(node, answer));
    if (step.result.reportedFailure().isPresent()) {
      step.tries.fail();
      // A retry must not attach to the work that has failed.
      step.inputs.continueFrom(Optional.empty());
    }
    if (answer.flawText().isPresent()) {
      notKept(node, RunbookError.EXPRESSION_INVALID, answer.flawText().get());
      return;
    }
    new CauseDoubts(run).answered(node, answer);
    if (!answer.kept() && !node.aside()) {
      KeptFindings.take(run.memory, node.action().action(), answer.output(), run.now);
    }
    try {
      keep(node, step, answer);
    } catch (RunbookException e) {
      notKept(node, e.error(), e.text());
      return;
    }
    if (run.size.holdIfResultTooLarge(node)) {
      return;
    }
    Optional<Until> until = node.action().until();
    if (until.isPresent() && !run.ends.stopping(node) && step.result.reportedFailure().isEmpty()) {
      checkUntil(node, step, until.get());
      return;
    }
    done(node, step);
  }

  /** A change that has failed often lacks what {@code keep} reads, and that is not the cause. */
  private void notKept(Node node, RunbookError code, Text why) {
    if (!failAsReported(node)) {
      run.ends.fail(node, code, why, StepState.FAILED);
    }
  }

  /** Fails the step, and returns true, if its answer has reported a failure. */
  private boolean failAsReported(Node node) {
    StepMemory step = run.step(node);
    Optional<Text> why = step.result.reportedFailure();
    if (why.isEmpty()) {
      return false;
    }
    step.result.reportFailure(Optional.empty());
    step.calls.fail(RunbookError.CHANGE_FAILED);
    if (run.ends.stopping(node)) {
      run.ends.stopped(node, why.get());
    } else {
      run.ends.fail(node, RunbookError.CHANGE_FAILED, why.get(), StepState.FAILED);
    }
    return true;
  }

  private void done(Node node, StepMemory step) {
    if (node.action().evidence().isPresent() && !run.ends.stopping(node)) {
      try {
        if (step.result.evidence().isPresent()) {
          sealed(node, new EvidenceReference(step.result.evidence().get()));
        } else {
          seal(node, step);
        }
      } catch (RunbookException e) {
        run.ends.fail(node, e);
      }
      return;
    }
    over(node, step);
  }

  private void over(Node node, StepMemory step) {
    boolean nothing = run.tree.changes(node) && !step.tries.changed();
    if (!node.action().keep().isEmpty()) {
      step.result.answer(new TreeMap<>());
    }
    if (failAsReported(node)) {
      return;
    }
    // Not "already in that state": a drain that disruption budgets blocked also changes nothing.
    run.over(node, StepState.DONE, nothing ? Text.of("run.unchanged") : Text.EMPTY);
  }

  private void seal(Node node, StepMemory step) {

    step.seal(
        run.call(
            node.path,
            ServiceCall.EVIDENCE,
            "",
            new EvidenceRequest(
                run.reference,
                node.path,
                run.scope.title(node),
                node.action().action(),
                step.inputs.values(),
                step.result.output().orElseThrow()),
            "stores the evidence of " + run.templates.label(node)));
  }

  void sealed(Node node, EvidenceReference reference) {
    try {
      run.step(node).result.seal(Optional.of(reference.digest()));
      run.memory.report.add(
          new StoredEvidence(node.path, run.scope.title(node), reference.digest()));
      over(node, run.step(node));
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }

  /** Retries storing the evidence, without repeating the action. */
  void sealAgain(Node node) {
    done(node, run.step(node));
  }

  void notSealed(Node node, CallFailure failure) {
    run.ends.fail(node, RunbookError.EVIDENCE_LOST, failure.message(), StepState.FAILED);
  }

  /** Reduces the result to the values under {@code keep}. */
  private void keep(Node node, StepMemory step, ActionAnswer answer) {
    run.altered.received(answer.output());
    Step.Action action = node.action();
    if (action.keep().isEmpty() || answer.kept()) {
      run.altered.answered(node, answer.alterations());
    }
    if (action.keep().isEmpty()) {
      return;
    }
    if (answer.kept()) {
      step.result.keep(named(answer.output()));
      return;
    }
    // The handler returned the whole result, for example because its evidence is not stored yet.
    ActionAnswer kept =
        run.scope.keeping(node).orElseThrow().reduce(answer, run.facts(node).output());
    if (kept.flawText().isPresent()) {
      throw new RunbookException(RunbookError.EXPRESSION_INVALID, kept.flawText().get());
    }
    keep(node, step, kept);
    if (action.evidence().isEmpty()) {
      step.result.answer(new TreeMap<>());
    }
  }

  private static SortedMap<String, Object> named(SortedMap<String, Object> kept) {
    SortedMap<String, Object> named = new TreeMap<>(kept);
    named.remove(Keeping.FOR_UNDO);
    named.remove(Keeping.CAUSES);
    return named;
  }

  private void checkUntil(Node node, StepMemory step, Until until) {
    try {
      var status = new WaitStatus(run, node, until, run.scope.results().of(node).orElseThrow());
      if (run.dryRun.begun()) {
        run.dryRun.waived(
            node,
            Text.of(
                "wait.would",
                ValueText.of(run.templates.duration(node, until.within())),
                status.seen()));
        return;
      }
      var bindings = status.bindings();
      if (until.giveUp().isPresent() && Expressions.test(until.giveUp().get(), bindings)) {
        step.until.giveUp();
        run.ends.fail(
            node, RunbookError.STEP_LATE, GivenUp.why(run, node, until, status), StepState.FAILED);
        return;
      }
      boolean holdsNow = Expressions.test(until.condition(), bindings);
      Duration stable = run.templates.duration(node, until.stable());
      Duration pause = run.templates.duration(node, until.every());
      step.until.observe(holdsNow, run.now);
      if (holdsNow) {
        Instant since = step.until.holdsSince().orElseThrow();
        Duration missing = stable.minus(Duration.between(since, run.now));
        if (missing.compareTo(Duration.ZERO) <= 0) {
          done(node, step);
          return;
        }
        pause = missing.compareTo(pause) < 0 ? missing : pause;
      }
      step.say(status.waiting());
      Duration left = Duration.between(run.now, step.time.deadline().orElseThrow());
      if (left.compareTo(Duration.ofSeconds(1)) < 0) {
        run.ends.late(node, status.late());
        return;
      }
      pause = pause.compareTo(left) < 0 ? pause : left;
      run.ends.rest(node, Purpose.BETWEEN_TRIES, pause, run.templates.label(node) + " · next try");
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }
}
