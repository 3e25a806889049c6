package dev.tasuki.interpreter.attempts;

import dev.tasuki.attempt.ActionAnswer;
import dev.tasuki.attempt.ActivityNames;
import dev.tasuki.attempt.ProbeAnswer;
import dev.tasuki.definition.Probe;
import dev.tasuki.expression.Expressions;
import dev.tasuki.interpreter.context.Node;
import dev.tasuki.interpreter.context.Outbox;
import dev.tasuki.interpreter.context.Run;
import dev.tasuki.interpreter.context.StepEnds;
import dev.tasuki.interpreter.protocol.CallFailure;
import dev.tasuki.interpreter.protocol.CallKind;
import dev.tasuki.interpreter.state.Purpose;
import dev.tasuki.interpreter.state.StepMemory;
import dev.tasuki.pinned.ActionFacts;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.type.Values;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Once a lost attempt has settled: repeats it, probes, or asks people, as its action declares. */
final class LostAttempts {
  private final Run run;
  private final Actions actions;
  private final ActionResults results;
  private final Resets resets;

  LostAttempts(Run run, Actions actions, ActionResults results, Resets resets) {
    this.run = run;
    this.actions = actions;
    this.results = results;
    this.resets = resets;
  }

  void settled(Node node) {
    StepMemory step = run.step(node);
    if (node.action().probe().isPresent()) {
      try {
        probe(node, step, node.action().probe().get());
      } catch (RunbookException e) {
        askWhatHappened(node, "its probe could not be asked: " + e.getMessage());
      }
      return;
    }
    switch (run.facts(node).repeat()) {
      case SAFE -> {
        if (run.ends.stopping(node)) {
          run.ends.stopped(node, "interrupted; it may have changed something");
        } else {
          again(node);
        }
      }
      case TOKEN -> {
        if (run.ends.stopping(node)) {
          askWhatHappened(node, lost(step));
        } else if (step.reset.isEmpty() && run.calls.remembered(node, step)) {
          repeat(node);
        } else {
          probe(node, step);
        }
      }
      case PROBE -> probe(node, step);
      case ASK -> askWhatHappened(node, lost(step) + ", and cannot be looked for");
    }
  }

  private void again(Node node) {
    if (run.step(node).reset.isPresent()) {
      resets.ask(node);
    } else {
      repeat(node);
    }
  }

  private static String lost(StepMemory step) {
    return step.reset.isPresent()
        ? "the run was set back to an earlier point, and what it did after that is not in its history"
        : "its last attempt was lost";
  }

  /** The action's way to find out; one that has none says that it cannot tell. */
  private void probe(Node node, StepMemory step) {

    step.probe(
        run.call(
            node.path,
            Purpose.PROBE,
            "",
            ActivityNames.probeOf(node.action().action()),
            CallKind.PROBE,
            run.calls.of(node, step),
            Outbox.Pace.LOOK,
            run.label(node) + " · did it happen?"));
  }

  /** The runbook's own way to find out: a read. */
  private void probe(Node node, StepMemory step, Probe probe) {
    SortedMap<String, Object> input = run.scope.render(node, probe.with());

    step.probe(
        run.call(
            node.path,
            Purpose.OWN_PROBE,
            "",
            probe.action(),
            CallKind.READ,
            run.calls.of(node, input, step),
            Outbox.Pace.LOOK,
            run.label(node) + " · did it happen?"));
  }

  void ownProbed(Node node, ActionAnswer answer) {
    Probe probe = node.action().probe().orElseThrow();
    try {
      ActionFacts facts = run.runbook.facts(probe.action(), probe.with());
      Object result = Values.fromJson(answer.output(), facts.output());
      boolean happened =
          Expressions.test(probe.happened(), run.scope.of(node).with("result", result));
      probed(
          node,
          happened
              ? new ProbeAnswer.Happened(new ActionAnswer(new TreeMap<>(), true))
              : new ProbeAnswer.DidNotHappen(probe.happened().text() + " does not hold"));
    } catch (RunbookException e) {
      askWhatHappened(node, "its probe cannot be read: " + e.getMessage());
    }
  }

  /**
   * A person wants it repeated; of what cannot be repeated blindly that says: it did not happen.
   */
  void ordered(Node node) {
    StepMemory step = run.step(node);
    step.deadline = Optional.empty();
    if (step.reset.isPresent()) {
      resets.cleared(node);
      return;
    }
    switch (run.facts(node).repeat()) {
      case SAFE, TOKEN -> {}
      case PROBE, ASK -> step.unknown = false;
    }
    repeat(node);
  }

  /** The lost attempt is repeated, with the same token. */
  private void repeat(Node node) {
    StepMemory step = run.step(node);
    boolean late = step.deadline.map(d -> !run.now.isBefore(d)).orElse(false);
    if (late && step.unknown) {
      askWhatHappened(node, "its last attempt was lost, and its time is up");
      return;
    }
    actions.attempt(node);
  }

  void probed(Node node, ProbeAnswer answer) {
    StepMemory step = run.step(node);
    switch (answer) {
      case ProbeAnswer.Happened happened -> results.answered(node, happened.answer());
      case ProbeAnswer.DidNotHappen did -> {
        step.unknown = false;
        if (step.attempts == 1) {
          step.began = false;
        }
        if (run.ends.stopping(node)) {
          run.ends.stopped(node, "did not happen: " + did.because());
        } else if (step.reset.isPresent()) {
          resets.cleared(node);
        } else {
          actions.attempt(node);
        }
      }
      case ProbeAnswer.CannotTell cannot -> askWhatHappened(node, cannot.because());
    }
  }

  void probeFailed(Node node, CallFailure failure) {
    askWhatHappened(node, "the look for its effect failed: " + failure.message());
  }

  void askWhatHappened(Node node, String because) {
    run.ends.askWhatHappened(node, because + StepEnds.lastSaid(run.step(node)));
  }
}
