package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.protocol.activity.Look;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import dev.tasuki.workflows.interpreter.state.TimedMemory;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Finds out whether somebody has touched what a timed change has left. Directly after the change,
 * it previews each action of the undo. The facts of that preview go with the undo as approved facts
 * do with a change, so every handler compares them with the target just before it sends.
 */
public record ValuesLeft(Run run) {
  public void register() {
    run.receivers.callAbout(
        Purpose.VALUES_LEFT,
        Look.class,
        (call, look) ->
            run.step(run.tree.node(call.subject())).inputs.approve(look.facts(), List.of()),
        (call, failure) -> unread(run.tree.node(call.subject()), failure.message()));
  }

  /** Reads what a change has left, once it has ended. */
  public void read(TimedMemory timed, Node change) {
    StepMemory step = run.step(change);
    boolean ended = step.over() || step.phase() instanceof StepPhase.Leaving;
    if (!ended || !step.happened() || !timed.readAfter(change.path, step.calls.total())) {
      return;
    }
    for (Node undo : change.undo) {
      if (showsValues(undo)) {
        run.step(undo).inputs.forgetFacts();
        preview(undo);
      }
    }
  }

  /** The facts of a script or a workflow only say where it runs. */
  private boolean showsValues(Node undo) {
    return run.tree.changes(undo)
        && !run.tree.detached(undo)
        && !undo.task()
        && !run.targetUnknown(undo)
        && run.undoValues.unknown(undo).isEmpty()
        && (run.tree.declared(undo) || !run.facts(undo).approvalFacts().isEmpty());
  }

  private void preview(Node undo) {
    try {
      SortedMap<String, Object> input = run.templates.inputs(undo, undo.action().with());
      run.calls.look(Purpose.VALUES_LEFT, StepTree.ROOT, undo, input);
    } catch (RunbookException e) {
      unread(undo, e.text());
    }
  }

  /** The time limit is what was approved, so a failed read does not stop the way back. */
  private void unread(Node undo, Text why) {
    run.note(Text.of("timed.unread", change(undo), why));
  }

  /** Whether the step has to wait, since it could change the values that are being read. */
  public boolean delays(Node node) {
    return run.tree.changes(node) && run.memory.pending.has(Purpose.VALUES_LEFT);
  }

  /**
   * Holds an undo, and returns true, if its handler has found other values.
   *
   * @param certain false if an earlier attempt of the undo itself may be the reason
   */
  public boolean holdIfChanged(Node undo, CallFailure failure, boolean certain) {
    StepMemory step = run.step(undo);
    Optional<Text> differences = failure.message().argumentOf("approval.step-differs", 1);
    if (!certain
        || !undo.unwinding()
        || step.inputs.facts().isEmpty()
        || failure.code() != RunbookError.APPROVAL_STALE
        || differences.isEmpty()) {
      return false;
    }
    step.calls.turnAway();
    step.calls.forgetFailure();
    step.newGroup();
    run.ends.hold(
        undo,
        Hold.Kind.CHANGED_MEANWHILE,
        RunbookError.CHANGED_MEANWHILE,
        Text.of("timed.changed-meanwhile", change(undo), differences.get()),
        false);
    return true;
  }

  private String change(Node undo) {
    return run.templates.label(undo.origin.orElseThrow());
  }
}
