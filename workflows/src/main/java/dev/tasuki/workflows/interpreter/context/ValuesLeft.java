package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.protocol.activity.ComparedValues;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.TimeLimit;
import dev.tasuki.runbook.outline.EarlyInputs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import dev.tasuki.workflows.interpreter.state.TimedMemory;
import java.time.Duration;
import java.util.List;

/**
 * Finds out whether somebody has touched what a timed change has left. Directly after the change,
 * it reads the values that each step of the undo would overwrite. They go with the undo as approved
 * facts do with a change, so its handler compares them with the target just before it sends. An
 * undo without them asks first, unless the gate gives a reason why it cannot have any.
 */
public record ValuesLeft(Run run) {
  private static final int READS = 3;
  private static final Duration BETWEEN_READS = Duration.ofSeconds(10);

  public void register() {
    run.receivers.callAbout(
        Purpose.VALUES_LEFT,
        Look.class,
        (call, look) -> answered(run.tree.node(call.subject()), look),
        (call, failure) -> failed(run.tree.node(call.subject()), failure.message()));
    run.receivers.timer(Purpose.VALUES_AGAIN, this::send);
  }

  /** Reads what a change has left, as soon as it has been made. */
  public void read(TimedMemory timed, Node change) {
    StepMemory step = run.step(change);
    boolean atRest =
        step.over()
            || step.phase() instanceof StepPhase.Leaving
            || step.phase() instanceof StepPhase.Holding;
    if (!atRest || !step.happened() || !timed.readAfter(change.path, step.calls.total())) {
      return;
    }
    for (Node undo : change.undo.stream().flatMap(it -> it.withInner().stream()).toList()) {
      if (changesSystem(undo) && canBeRead(undo) && run.undoValues.unknown(undo).isEmpty()) {
        run.step(undo).inputs.forgetFacts();
        timed.readAnew(undo.path);
        send(undo);
      }
    }
  }

  private boolean changesSystem(Node undo) {
    return run.tree.changes(undo) && Bookkeeping.changesSystem(undo.action().action());
  }

  private boolean canBeRead(Node undo) {
    return !run.tree.detached(undo)
        && !undo.task()
        && (undo.role == Node.Role.INVERSE || EarlyInputs.areKnown(undo.placed));
  }

  private void send(Node undo) {
    try {
      run.calls.readValues(undo, run.templates.inputs(undo, undo.action().with()));
    } catch (RunbookException e) {
      run.note(Text.of("timed.unread", change(undo), e.text()));
    }
  }

  private void answered(Node undo, Look look) {
    if (ComparedValues.areIn(look)) {
      run.step(undo).inputs.approve(look.facts(), List.of());
    } else if (hasReason()) {
      timed().allowUnchecked(undo.path);
    } else {
      run.note(Text.of("timed.unread", change(undo), Text.of("timed.not-reported")));
    }
  }

  private void failed(Node undo, Text why) {
    if (timed().failRead(undo.path) < READS) {
      run.timer(undo.path, Purpose.VALUES_AGAIN, BETWEEN_READS, "read the values again");
    } else {
      run.note(Text.of("timed.unread", change(undo), why));
    }
  }

  /** Whether the step has to wait, since it could change the values that are being read. */
  public boolean delays(Node node) {
    return run.tree.changes(node)
        && (run.memory.pending.has(Purpose.VALUES_LEFT)
            || run.memory.pending.has(Purpose.VALUES_AGAIN));
  }

  /**
   * Holds an undo, and returns true, if its time has come and it has nothing to compare with. A
   * rollback is not held, since it does not promise a comparison.
   */
  public boolean holdIfUnread(Node node) {
    if (run.memory.timed().filter(TimedMemory::isUp).isEmpty()
        || run.memory.endsWithRollback()
        || (node.role != Node.Role.UNDO && node.role != Node.Role.INVERSE)
        || !changesSystem(node)
        || run.step(node).inputs.facts().isPresent()
        || run.step(node).tries.unknown()
        || timed().allowsUnchecked(node.path)
        || (hasReason() && !canBeRead(node))) {
      return false;
    }
    hold(node, Text.of("timed.unknown", change(node)));
    return true;
  }

  /**
   * Holds an undo, and returns true, if its handler has found other values.
   *
   * @param certain false if an earlier attempt of the undo itself may be the reason
   */
  public boolean holdIfChanged(Node undo, CallFailure failure, boolean certain) {
    if (!certain || failure.code() != RunbookError.CHANGED_MEANWHILE) {
      return false;
    }
    StepMemory step = run.step(undo);
    step.calls.turnAway();
    step.calls.forgetFailure();
    step.newGroup();
    hold(undo, Text.of("timed.changed-meanwhile", change(undo), failure.message()));
    return true;
  }

  /** A responder lets the undo run, whatever it finds. */
  public void overwrite(Node undo) {
    run.step(undo).inputs.forgetFacts();
    timed().allowUnchecked(undo.path);
  }

  private void hold(Node undo, Text why) {
    run.ends.hold(undo, Hold.Kind.CHANGED_MEANWHILE, RunbookError.CHANGED_MEANWHILE, why, false);
  }

  private boolean hasReason() {
    Node gate = run.tree.node(timed().gate());
    return gate.gate().flatMap(Gate::limit).flatMap(TimeLimit::unchecked).isPresent();
  }

  private TimedMemory timed() {
    return run.memory.timed().orElseThrow();
  }

  private String change(Node undo) {
    return run.templates.label(undo.origin.orElseThrow());
  }
}
