package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.attempts.Attempts;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.forms.Forms;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.locks.Locks;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import dev.tasuki.workflows.interpreter.undo.Unwinder;
import java.util.List;
import java.util.Optional;

/**
 * Stops steps without starting new work. Reads are dropped. A change in flight is awaited, and is
 * also asked to cancel if a user or a group's timeout caused the stop.
 */
final class Stopping {
  private final Run run;
  private final Gatekeeper gates;
  private final Forms forms;
  private final Locks locks;
  private final Attempts attempts;
  private final Unwinder unwinder;

  Stopping(
      Run run, Gatekeeper gates, Forms forms, Locks locks, Attempts attempts, Unwinder unwinder) {
    this.run = run;
    this.gates = gates;
    this.forms = forms;
    this.locks = locks;
    this.attempts = attempts;
    this.unwinder = unwinder;
  }

  boolean cancel(Node node) {
    if (!stop(node)) {
      return false;
    }
    StepMemory step = run.step(node);
    if (run.inDoubt(node) && !step.over() && !(step.phase() instanceof StepPhase.Holding)) {
      run.ends.holdUnknown(node, Text.of("stopping.attempt-lost"));
      return held(node, step);
    }
    return step.over() || !run.ends.holdIfStillWorking(node);
  }

  private boolean stop(Node node) {
    StepMemory step = run.step(node);
    return switch (step.phase()) {
      case StepPhase.Idle _ ->
          step.holds.runsFirst().map(r -> cancel(run.tree.node(r))).orElse(true);
      case StepPhase.Entering _, StepPhase.Over _ -> true;
      case StepPhase.AtGate _ -> {
        if (node.gatekeeper().filter(it -> run.gate(it).asking()).isPresent()) {
          wakeOthersAtTheGate();
        }
        node.gatekeeper().ifPresent(gates::close);
        // A step inside may be held because it blocked the preparation of the approval request.
        yield inside(node) && blockersInside(node) && rested(step);
      }
      case StepPhase.AtForm _ -> {
        forms.stop(node);
        yield node.task() ? held(node, step) : rested(step);
      }
      case StepPhase.Locking _ -> {
        locks.giveUp();
        if (step.tries.unknown()) {
          run.ends.holdUnknown(node, Text.of("stopping.attempt-lost"));
          yield held(node, step);
        }
        yield rested(step);
      }
      case StepPhase.Placing placing -> {
        run.dropCall(placing.call());
        yield rested(step);
      }
      case StepPhase.Guarding _ -> guarding(node, step);
      case StepPhase.Looking looking -> {
        run.dropCall(looking.call());
        yield rested(step);
      }
      case StepPhase.Resting resting -> {
        if (resting.purpose() == Purpose.SETTLE) {
          yield false;
        }
        run.dropTimer(resting.timer());
        yield rested(step);
      }
      case StepPhase.Acting acting -> acting(node, step, acting.call());
      case StepPhase.Switched _ -> attempts.cancel(node);
      case StepPhase.Probing _, StepPhase.Sealing _ -> false;
      case StepPhase.Holding _ -> held(node, step);
      case StepPhase.Leaving _ -> unwinder.cancelFinally(node);
      case StepPhase.Inside _ -> inside(node);
    };
  }

  /** A step whose preview has failed may lie in an item or a group that has not begun. */
  private boolean blockersInside(Node node) {
    boolean stopped = true;
    if (run.memory.follows(RuleChange.ENDING_DROPS_IDLE_HOLDS)) {
      for (String path : List.copyOf(run.holds().keySet())) {
        Node held = run.tree.node(path);
        if (held != node && !held.aside() && held.outwards().contains(node)) {
          stopped &= cancel(held);
        }
      }
    }
    return stopped;
  }

  /** A branch that this walk has already passed may wait at the same gate, and must ask again. */
  private void wakeOthersAtTheGate() {
    run.again |= !run.memory.isEnding() && run.memory.follows(RuleChange.CLOSED_GATE_ASKS_AGAIN);
  }

  private boolean guarding(Node node, StepMemory step) {
    boolean stopped = true;
    for (Node guard : run.tree.guards(node)) {
      stopped &= cancel(guard);
    }
    if (run.memory.guarding().equals(Optional.of(node.path))) {
      run.memory.turnToGuardsOf(Optional.empty());
    }
    return stopped && rested(step);
  }

  private boolean acting(Node node, StepMemory step, String call) {
    if (!run.tree.changes(node) && !(node.step instanceof Step.Run)) {
      attempts.drop(node, call);
      return rested(step);
    }
    boolean leave = run.memory.leaves();
    if (leave && node.step instanceof Step.Run) {
      leaveChild(step, call);
      return false;
    }
    boolean stop = run.memory.ending().map(RunMemory.Ending::stop).orElse(true);
    if (stop && !step.calls.cancelling()) {
      step.calls.cancel();
      step.say(Text.of("stopping.awaits-outcome"));
      attempts.interrupt(node, call);
    }
    return false;
  }

  /** Tells a child run to leave everything as it is, even if it was already asked to roll back. */
  private void leaveChild(StepMemory step, String call) {
    if (step.child.leave()) {
      step.say(Text.of("stopping.awaits-child"));
      run.memory
          .pending
          .find(call)
          .ifPresent(child -> run.orders.add(new RunOrder.LeaveChild(call, child.subject())));
    }
  }

  /** A held step delays the stop only if its outcome is unknown and more changes may follow. */
  private boolean held(Node node, StepMemory step) {
    if (step.over()) {
      return true;
    }
    boolean changesFollow =
        run.memory.follows(RuleChange.NO_CHANGE_BESIDE_AN_UNKNOWN_OUTCOME)
            ? !run.memory.leaves()
            : !run.memory.endsWithoutRollback();
    if (!step.tries.unknown() || !changesFollow) {
      boolean failed = step.holds.current().filter(it -> it.kind() == Hold.Kind.STEP).isPresent();
      if (step.holds.current().filter(it -> it.kind() == Hold.Kind.GATE).isPresent()) {
        wakeOthersAtTheGate();
      }
      step.holds.close();
      if (!run.memory.isEnding()) {
        if (failed
            && step.tries.began()
            && run.memory.follows(RuleChange.GROUP_RETRY_BEGINS_A_NEW_TRY)) {
          run.undoValues.beforeAnotherChange(node);
          step.newGroup();
        }
        step.backToStart();
      }
      return true;
    }
    if (step.holds.current().isPresent()
        && step.holds.current().get().ways().contains(WayOn.RETRY)) {
      run.ends.holdUnknown(node, step.holds.current().get().whyText());
    }
    return false;
  }

  private static boolean rested(StepMemory step) {
    step.comeToRest();
    return true;
  }

  /** Asks every child to stop, even if an earlier one is still busy. Returns whether all have. */
  boolean inside(Node node) {
    boolean stopped = true;
    for (Node child : node.children) {
      stopped &= run.step(child).over() || cancel(child);
    }
    return stopped;
  }
}
