package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.probe.ProbeFailure;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runbook.definition.Probe;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Values;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Outbox;
import dev.tasuki.workflows.interpreter.context.ReplacedInputs;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepEnds;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Retries or probes a settled lost attempt, or asks responders, as its action declares. */
final class LostAttempts {
  /** These errors mean that the probe never ran, because no worker had a suitable plug-in. */
  private static final List<RunbookError> NEVER_PROBED =
      List.of(
          RunbookError.CONTRACT_UNMET,
          RunbookError.ACTION_UNKNOWN,
          RunbookError.ACTION_WITHOUT_HAND,
          RunbookError.OWN_ACTION_INVALID,
          RunbookError.NO_WORKER);

  private final Run run;
  private final Actions actions;
  private final ActionResults results;
  private final Resets resets;
  private final Previews previews;

  LostAttempts(Run run, Actions actions, ActionResults results, Resets resets, Previews previews) {
    this.previews = previews;
    this.run = run;
    this.actions = actions;
    this.results = results;
    this.resets = resets;
  }

  void settled(Node node) {
    StepMemory step = run.step(node);
    step.calls.oweProbe(false);
    previews.use(node);
    if (resets.precedesItsChange(node) && run.facts(node).repeat() != Repeat.SAFE) {
      // The target may still know the forgotten token, and would ignore a request that repeats it.
      step.newGroup();
      askWithLastAnswer(node, Text.of("lost-attempt.changed-since"));
      return;
    }
    if (node.action().probe().isPresent()
        && !step.inputs.replacements().isEmpty()
        && run.memory.follows(RuleChange.PROBE_FITS_ITS_CHANGE)) {
      askWhatHappened(node, Text.of("lost-attempt.probe-for-other-inputs"));
      return;
    }
    if (node.action().probe().isPresent()) {
      try {
        probe(node, step, node.action().probe().get());
      } catch (RunbookException e) {
        askWhatHappened(node, Text.of("lost-attempt.probe-not-sent", e.text()));
      }
      return;
    }
    switch (run.facts(node).repeat()) {
      case SAFE -> {
        if (run.ends.stopping(node)) {
          run.ends.interrupted(node, Text.of("lost-attempt.interrupted"));
        } else {
          again(node);
        }
      }
      case TOKEN -> {
        if (run.ends.stopping(node)) {
          ask(node, lost(step));
        } else if (step.resets.blocking().isEmpty() && run.calls.remembered(node, step)) {
          repeat(node);
        } else {
          probe(node, step);
        }
      }
      case PROBE, ATTACH -> probe(node, step);
      case ASK -> ask(node, Text.of("lost-attempt.uncheckable", lost(step)));
    }
  }

  private void again(Node node) {
    if (run.step(node).resets.blocking().isPresent()) {
      resets.ask(node);
    } else {
      repeat(node);
    }
  }

  private static Text lost(StepMemory step) {
    if (step.resets.blocking().isPresent()) {
      return Text.of("lost-attempt.after-reset");
    }
    return step.lastAnswer()
        .map(said -> Text.of("run.last-failed", said))
        .orElseGet(() -> Text.of("run.lost"));
  }

  /**
   * Runs the action's probe to find the outcome of a lost attempt. An action without a probe
   * reports an unknown outcome.
   */
  private void probe(Node node, StepMemory step) {

    step.probe(
        run.call(
            node.path,
            Purpose.PROBE,
            "",
            ActionPhase.PROBE.activityOf(node.action().action()),
            CallKind.PROBE,
            run.calls.of(node, step),
            run.tree.detached(node) ? ExecutionCalls.PROBE : Outbox.Timeouts.LOOK,
            run.templates.label(node) + " · did it happen?"));
  }

  /** Runs the runbook's own probe, a read, to find the outcome of a lost attempt. */
  private void probe(Node node, StepMemory step, Probe probe) {
    SortedMap<String, Object> input =
        run.scope.render(
            node,
            probe.action(),
            ReplacedInputs.followedIn(run.memory, run.tree, node, probe.with()));
    step.probe(
        run.call(
            node.path,
            Purpose.OWN_PROBE,
            "",
            probe.action(),
            CallKind.READ,
            run.calls.of(node, input, step),
            Outbox.Timeouts.LOOK,
            run.templates.label(node) + " · did it happen?"));
  }

  void ownProbed(Node node, ActionAnswer answer) {
    Probe probe = node.action().probe().orElseThrow();
    try {
      ActionFacts facts = run.runbook.facts(probe.action(), probe.with());
      Object result = Values.fromJson(answer.output(), facts.output());
      boolean happened =
          Expressions.test(probe.happened(), run.scope.of(node).with("result", result));
      Optional<String> failure = ProbeFailure.of(probe.action(), answer.output());
      if (happened) {
        results.answered(node, new ActionAnswer(new TreeMap<>(), true));
        // The runbook's probe does not recover the output.
        run.step(node).tries.keepForUndo(Optional.empty());
        run.undoValues.confirmedWith(node, new TreeSet<>());
      } else if (failure.isPresent() && run.memory.follows(RuleChange.FAILED_PROBE_ASKS)) {
        askWhatHappened(node, Text.of("lost-attempt.probe-failed", Text.literal(failure.get())));
      } else {
        didNotHappen(node, Text.of("part.does-not-hold", probe.happened().text()));
      }
    } catch (RunbookException e) {
      askWhatHappened(node, Text.of("probe.unreadable", e.text()));
    }
  }

  /**
   * Handles a responder's retry. For an action that is unsafe to repeat, the retry asserts that the
   * lost attempt had no effect.
   */
  void ordered(Node node) {
    StepMemory step = run.step(node);
    step.time.dropDeadline();
    if (step.calls.probeOwed()) {
      settled(node);
      return;
    }
    if (step.resets.blocking().isPresent()) {
      resets.cleared(node);
      return;
    }
    if (run.tree.script(node)) {
      // The lost script may have run in part, and the output of the next one will not show that.
      run.undoValues.beforeAnotherChange(node);
    }
    switch (run.facts(node).repeat()) {
      case SAFE, TOKEN -> {}
      case PROBE, ASK, ATTACH -> step.tries.stopDoubting();
    }
    repeat(node);
  }

  /** Retries the lost attempt with the same idempotency token. */
  private void repeat(Node node) {
    StepMemory step = run.step(node);
    if (step.time.isUp(run.now) && step.tries.unknown()) {
      askWhatHappened(node, Text.of("lost-attempt.out-of-time"));
      return;
    }
    actions.attempt(node);
  }

  void probed(Node node, ProbeAnswer answer) {
    switch (answer) {
      case ProbeAnswer.Happened happened -> results.answered(node, happened.answer());
      case ProbeAnswer.DidNotHappen did -> {
        new CleanUpCalls(run).ruleOutEarlierExecution(node);
        didNotHappen(node, did.becauseText());
      }
      case ProbeAnswer.CannotTell cannot -> {
        // After a reset, a script that the run has forgotten may still be running.
        if (run.step(node).resets.blocking().isPresent()
            || !previews.renew(node, Text.of("preview.after-loss"))) {
          askWhatHappened(node, cannot.becauseText());
        }
      }
    }
  }

  private void didNotHappen(Node node, Text because) {
    StepMemory step = run.step(node);
    // A failed preview for its gate may have held the step, and ended its doubt, during the probe.
    step.tries.doubt();
    step.tries.ruleOut(step.calls.total() == 1);
    if (run.ends.stopping(node)) {
      run.ends.stopped(node, Text.of("lost-attempt.did-not-happen", because));
    } else if (step.resets.blocking().isPresent()) {
      resets.cleared(node);
    } else {
      actions.attempt(node);
    }
  }

  void askWhatHappened(Node node, Text because) {
    askWithLastAnswer(node, withReset(because, run.step(node)));
  }

  /** After a reset, the question is about a forgotten attempt, and not about the latest retry. */
  static Text withReset(Text because, StepMemory step) {
    return step.resets.blocking().isPresent()
        ? Text.join("; ", Text.of("lost-attempt.after-reset"), because)
        : because;
  }

  private void askWithLastAnswer(Node node, Text because) {
    ask(
        node,
        run.step(node)
            .lastAnswer()
            .map(said -> Text.join("; ", because, Text.of("run.last-failed", said)))
            .orElse(because));
  }

  private void ask(Node node, Text why) {
    run.ends.askWhatHappened(node, StepEnds.withLastSaid(why, run.step(node)));
  }

  void probeFailed(Node node, CallFailure failure) {
    ActionFacts prober =
        node.action()
            .probe()
            .map(own -> run.runbook.facts(own.action(), own.with()))
            .orElseGet(() -> run.facts(node));
    boolean owed = prober.declared().isPresent() && NEVER_PROBED.contains(failure.code());
    run.step(node).calls.oweProbe(owed);
    askWhatHappened(
        node,
        owed
            ? Text.of("lost-attempt.probe-owed", failure.message())
            : Text.of("lost-attempt.probe-failed", failure.message()));
  }
}
