package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.attempts.Attempts;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.ReplacedInputs;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.context.ValuesLeft;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.undo.Unwinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Retries held steps, with the same or overridden inputs. */
final class Retries {
  private final Run run;
  private final HeldInputs heldInputs;
  private final Gatekeeper gates;
  private final Attempts attempts;
  private final Unwinder unwinder;

  Retries(Run run, HeldInputs heldInputs, Gatekeeper gates, Attempts attempts, Unwinder unwinder) {
    this.run = run;
    this.heldInputs = heldInputs;
    this.gates = gates;
    this.attempts = attempts;
    this.unwinder = unwinder;
  }

  /** Validates a retry, without side effects. {@link HeldSteps#checkInputs} checks the values. */
  void check(Node node, Hold hold, CommandRecord command) {
    if (hold.kind() == Hold.Kind.UNDO_VALUES) {
      checkUndoValues(node, command.fields().keySet());
      return;
    }
    new OlderRules(run).checkRetry(node, hold, command);
    if (command.fields().isEmpty()) {
      return;
    }
    Optional<Text> why = heldInputs.unchangeable(node, hold);
    if (why.isPresent()) {
      throw new RunbookException(
          RunbookError.NOT_HELD, Text.of("retry.inputs-unchangeable", node.path, why.get()));
    }
    for (String constant : run.facts(node).chosenBy()) {
      if (command.fields().containsKey(constant)) {
        throw new RunbookException(
            RunbookError.PARAMETER_INVALID, Text.of("retry.constant-input", constant));
      }
    }
  }

  /** A bare retry is refused even if all values are optional, because absence is a value too. */
  private void checkUndoValues(Node undo, Set<String> given) {
    List<String> unknown = run.undoValues.unknown(undo);
    List<String> required = new ArrayList<>(unknown);
    run.facts(undo).declared().stream()
        .flatMap(contract -> contract.inputs().stream())
        .filter(ContractSchema.Input::optional)
        .forEach(input -> required.remove(input.name()));
    if (given.isEmpty() || !given.containsAll(required) || !unknown.containsAll(given)) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID,
          Text.of("undo.values-expected", String.join(", ", unknown)));
    }
  }

  Text carryOut(Node node, Signed<CommandRecord> order) {
    StepMemory step = run.step(node);
    Hold hold = step.holds.current().orElseThrow();
    resume(step);
    if (hold.kind() == Hold.Kind.UNDO_VALUES) {
      run.undoValues.supplied(node, order.body().fields());
      noteInputs(node, order.body());
    } else if (!order.body().fields().isEmpty()) {
      changed(node, step, order);
      if (hold.kind() == Hold.Kind.GATE) {
        gates.askAgain(node);
      }
      List<Text> said = new ArrayList<>(List.of(Text.of("answer.again.inputs")));
      for (Text note : unchanged(node, order.body())) {
        run.note(note);
        said.add(Text.of("retry.caution", note));
      }
      return Text.join(" ", said);
    }
    again(node, step, hold);
    return Text.of("answer.again");
  }

  /** Retries a failed step with the inputs that it had. */
  void again(Node node) {
    StepMemory step = run.step(node);
    Hold hold = step.holds.current().orElseThrow();
    resume(step);
    again(node, step, hold);
  }

  private static void resume(StepMemory step) {
    step.holds.close();
    step.say(Text.EMPTY);
    step.showRunning();
  }

  private void changed(Node node, StepMemory step, Signed<CommandRecord> order) {
    CommandRecord command = order.body();
    if (step.tries.unknown()) {
      // A retry with other inputs also asserts that the last attempt had no effect.
      step.tries.ruleOut(step.calls.total() <= 1);
    }
    if (run.memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE)) {
      // The responder's retry also clears the reset.
      step.resets.clearBlocking();
    }
    run.undoValues.shelveResult(node);
    step.replaceInputs(order, run.tree.changes(node));
    run.memory.responders.addChanger(command.person().name());
    noteInputs(node, command);
    restart(node, step);
  }

  private void noteInputs(Node node, CommandRecord command) {
    run.note(
        Text.of(
            "retry.inputs-changed",
            command.person().name(),
            node.path,
            command.at(),
            ValueText.of(command.fields())));
  }

  /** Warns of unfinished steps that share an overridden input's template and keep the old value. */
  private List<Text> unchanged(Node node, CommandRecord command) {
    SortedMap<String, Object> with = node.action().with();
    List<Text> notes = new ArrayList<>();
    if (!run.memory.follows(RuleChange.RETRY_NAMES_UNCHANGED_STEPS)) {
      return notes;
    }
    for (String input : command.fields().keySet()) {
      Object written = with.get(input);
      List<String> keep =
          Stream.concat(run.tree.body().stream(), finallyAround(node))
              .filter(other -> other != node && !run.step(other).over())
              .filter(other ->
                  other.step instanceof Step.Action action && usesTemplate(action, written))
              .map(other -> other.path)
              .toList();
      if (!keep.isEmpty()) {
        notes.add(
            Text.of(
                "retry.only-this-step", input, node.path, Run.cut(String.join(", ", keep), 150)));
      }
    }
    if (run.memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE)) {
      new ReplacedInputs(run.memory, run.tree, node)
          .notFollowed(command.fields().keySet())
          .forEach(input -> notes.add(Text.of("retry.undo-keeps-input", input, node.path)));
    }
    return notes;
  }

  /** Whether the action has an input with the same template. Equal constants may be coincidence. */
  private static boolean usesTemplate(Step.Action action, @Nullable Object written) {
    return written instanceof String text
        && text.contains("${")
        && action.with().containsValue(text);
  }

  private Stream<Node> finallyAround(Node node) {
    return run.memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE)
        ? node.outwards().stream()
            .flatMap(it -> it.lastly.stream())
            .flatMap(it -> it.withInner().stream())
        : Stream.empty();
  }

  private void again(Node node, StepMemory step, Hold hold) {
    switch (hold.kind()) {
      case UNKNOWN -> attempts.repeatLost(node);
      case RESET -> attempts.acknowledgeReset(node);
      case GATE -> {
        if (!attempts.previews.renew(node, Text.of("preview.renewed"))) {
          gates.askAgain(node);
        }
      }
      case GROUP -> {
        step.inside.resumeAt(step.inside.cursor());
        step.enter();
      }
      case MAX_DURATION -> {
        run.memory.time.restart(run.now);
        step.enter();
      }
      case REBOUND -> step.enter();
      case CHANGED_MEANWHILE -> {
        new ValuesLeft(run).overwrite(node);
        step.enter();
      }
      case FREEZE -> attempts.goOn(node);
      case UNDO_ASKED, UNDO_VALUES, UNDO_MISFIT -> unwinder.ordered(node);
      case DEBT -> unwinder.retry(node);
      case STEP -> {
        if (hold.code() == RunbookError.EVIDENCE_LOST && run.tree.changes(node)) {
          // The change has been made; only its evidence remains to be stored.
          attempts.sealAgain(node);
        } else {
          restart(node, step);
        }
      }
    }
  }

  private void restart(Node node, StepMemory step) {
    attempts.releaseIfAbandoned(node);
    if (run.inDoubt(node)) {
      // A new token could make the change a second time.
      step.time.dropDeadline();
    } else {
      run.undoValues.beforeAnotherChange(node);
      step.newGroup();
    }

    step.backToStart();
    if (step.until.restart()) {
      attempts.changeToRepeat(node).ifPresent(change -> restartChange(step, change));
    }
    new RetryPreviews(run, attempts)
        .checkedBy(node)
        .ifPresent(read -> {
          restart(read, run.step(read));
          step.holds.runFirst(Optional.of(read.path));
        });
  }

  /** Restarts a change that the target accepted but did not complete. It needs a new approval. */
  private void restartChange(StepMemory step, Node change) {
    change
        .gatekeeper()
        .filter(gate -> run.gate(gate).hasPassed())
        .ifPresent(gate -> gates.invalidate(gate, Text.of("run.accepted", change.path)));
    StepMemory begun = run.step(change);
    begun.inputs.continueFrom(Optional.empty());
    restart(change, begun);
    step.holds.runFirst(Optional.of(change.path));
  }
}
