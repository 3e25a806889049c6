package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.input.FilledAnswer;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.AbsentFields;
import dev.tasuki.values.type.Kept;
import dev.tasuki.values.type.Values;
import dev.tasuki.workflows.interpreter.changes.Try;
import dev.tasuki.workflows.interpreter.context.AlteredInputs;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.undo.Unwinder;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Handles {@code done}, by which a responder declares that a held step's work is complete. */
final class DoneByHand {
  private final Run run;
  private final HeldInputs heldInputs;
  private final Unwinder unwinder;

  DoneByHand(Run run, HeldInputs heldInputs, Unwinder unwinder) {
    this.run = run;
    this.heldInputs = heldInputs;
    this.unwinder = unwinder;
  }

  /** Validates the command's proof and fields, without side effects. */
  void check(Node node, Hold hold, CommandRecord command) {
    if (command.proof().length() > CommandRecord.LONGEST_PROOF) {
      throw new RunbookException(
          RunbookError.PROOF_MISSING,
          Text.of("by-hand.proof-too-long", command.proof().length(), CommandRecord.LONGEST_PROOF));
    }
    if (HeldInputs.proofNeeded(hold) && command.proof().isBlank()) {
      throw new RunbookException(RunbookError.PROOF_MISSING, Text.of("by-hand.needs-proof"));
    }
    boolean fillable =
        node.step instanceof Step.Action && !node.aside() && hold.kind() != Hold.Kind.DEBT;
    if (!fillable) {
      if (!command.fields().isEmpty()) {
        throw new RunbookException(
            RunbookError.PARAMETER_INVALID, Text.of("by-hand.no-fields", node.path));
      }
      return;
    }
    FilledAnswer answer = heldInputs.answer(node);
    List<Text> wrong =
        answer.complaints(
            answer.typed(command.fields()), missing(node, heldInputs.needed(node, hold)));
    if (!wrong.isEmpty()) {
      throw new RunbookException(RunbookError.PARAMETER_INVALID, Text.join("\n- ", wrong));
    }
  }

  /** The needed fields that the step's last result does not supply. */
  private List<String> missing(Node node, List<String> needed) {
    SortedMap<String, Object> known = before(node);
    return needed.stream().filter(name -> !known.containsKey(name)).toList();
  }

  /** The step's last result, for example from an {@code until} that never became true. */
  private SortedMap<String, Object> before(Node node) {
    StepMemory step = run.step(node);
    return StepBindings.byName(
        node.action().keep().isEmpty()
            ? step.result.output().orElse(null)
            : step.result.value().orElse(null));
  }

  Text carryOut(Node node, CommandRecord command) {
    StepMemory step = run.step(node);
    Hold hold = step.holds.current().orElseThrow();
    boolean rollbackFailed = hold.kind() == Hold.Kind.DEBT;
    if (step.calls.total() == 0
        && !node.undo.isEmpty()
        && run.memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE)) {
      computeInputs(node, step);
      bindToApproval(node, step);
    }
    if (!hold.unknown() && !rollbackFailed) {
      step.tries.repeat();
      step.tries.send(run.now);
    }
    step.tries.succeed(true);
    if (run.memory.follows(RuleChange.PROBED_CLEANUP_COVERS_NO_LATER_CHANGE)) {
      step.holds.doByHand();
    }
    step.clearError();
    String proof = command.proof().isBlank() ? "" : " (" + command.proof() + ")";
    String said = command.person().name() + ": " + command.reason() + proof;
    if (hold.kind() == Hold.Kind.UNDO_MISFIT) {
      step.holds.confirmUndo(true);
      Node owner = node.origin.orElseThrow();
      (node.role == Node.Role.FINALLY ? owner.lastly : owner.undo)
          .forEach(undo -> run.over(undo, StepState.DONE, Text.of("by-hand.done", said)));
      return Text.of("answer.hand");
    }
    if (rollbackFailed) {
      run.over(node, StepState.DONE, Text.of("by-hand.done", said));
      unwinder.doneByHand(node);
      return Text.of("answer.hand");
    }
    if (node.step instanceof Step.Action && !node.aside()) {
      fill(node, step, command);
      if (run.tree.changes(node)) {
        run.registerUndo(node);
      }
    }
    boolean happened = hold.unknown();
    run.over(node, StepState.DONE, Text.of(happened ? "by-hand.confirmed" : "by-hand.done", said));
    if (node.unwinding() && run.memory.follows(RuleChange.ENDED_FINALLY_IS_ONLY_CONFIRMED)) {
      // Its finally may have failed at this step before the run asked about it.
      unwinder.doneByHand(node);
    }
    return Text.of(happened ? "answer.happened" : "answer.hand");
  }

  /** A step that was held before it began, as at a lock, has no inputs for its undo yet. */
  private void computeInputs(Node node, StepMemory step) {
    try {
      new AlteredInputs(run).checkAction(node);
      step.inputs.bind(run.templates.inputs(node, node.action().with()));
    } catch (RunbookException e) {
      run.note(Text.of("by-hand.no-inputs", node.path, e.text()));
    }
  }

  /** A later request may cover the undo only for other inputs. */
  private void bindToApproval(Node node, StepMemory step) {
    node.gatekeeper()
        .filter(gate -> step.tries.approval().isEmpty() && !run.gate(gate).passages().isEmpty())
        .ifPresent(gate ->
            step.tries.approve(new Try.Approval(gate.path, run.gate(gate).passages().lastKey())));
  }

  private void fill(Node node, StepMemory step, CommandRecord command) {
    if (command.fields().isEmpty() && !run.readers.any(node)) {
      return;
    }
    FilledAnswer answer = heldInputs.answer(node);
    SortedMap<String, Object> filled = before(node);
    if (filled.isEmpty()) {
      run.undoValues.confirmedWith(node, command.fields().keySet());
    }
    Alterations altered = step.result.altered();
    step.result.markAltered(
        filled.keySet().stream()
            .filter(name -> !command.fields().containsKey(name))
            .map(name -> altered.part(name).under(name))
            .reduce(Alterations.NONE, Alterations::and));
    if (node.action().keep().isEmpty()) {
      filled.putAll(answer.typed(command.fields()));
      run.altered.received(filled);
      run.undoValues.entered(node, filled);
      if (!command.fields().isEmpty()) {
        // This marker lists absent fields by position, so it does not fit the changed result.
        filled.remove(AbsentFields.KEY);
      }
      step.result.answer(filled);
      return;
    }
    answer
        .typed(command.fields())
        .forEach((name, json) -> filled.put(name, Values.fromJson(json, answer.type(name))));
    step.result.answer(new TreeMap<>());
    step.result.keep(Kept.write(filled));
    run.altered.received(Kept.write(filled));
  }
}
