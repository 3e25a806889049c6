package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.protocol.pause.Frozen;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Handles steps that a pause or freeze blocks. Their timeouts are suspended, and they wait without
 * polling until they are signalled to retry. The action handler, not this class, decides whether
 * the block is lifted.
 */
final class Standstills {
  private final Run run;

  Standstills(Run run) {
    this.run = run;
  }

  /** A refused call does not count as an attempt, unless it had already changed something. */
  static void count(StepMemory step, Standstill by) {
    if (by.midway()) {
      step.tries.act();
    } else {
      step.calls.turnAway();
    }
  }

  /**
   * Parks a step that its handler refused, and subscribes to the lifting of the pause or freeze.
   */
  void stopped(Node node, CallFailure failure, Standstill by) {
    if (by.kind() == Standstill.Kind.FREEZE && !node.aside()) {
      freeze(node, failure, by);
      return;
    }
    park(node, failure.message(), Optional.of(by));
    ask(node, by);
  }

  private void ask(Node node, Standstill by) {
    run.call(
        node.path,
        ServiceCall.SWITCHES,
        "",
        new SwitchWait(run.reference, by.revision()),
        "waits for a switch");
  }

  /** Holds the step until responders exempt it or the freeze ends. */
  private void freeze(Node node, CallFailure failure, Standstill by) {
    StepMemory step = run.step(node);
    step.time.suspend(run.now, Optional.of(by));
    boolean unknown = step.tries.unknown();
    run.ends.hold(node, Hold.Kind.FREEZE, RunbookError.FROZEN, failure.message(), unknown);
    ask(node, by);
    by.frozen()
        .flatMap(Frozen::until)
        .ifPresent(until ->
            run.timer(
                node.path,
                Purpose.FREEZE_ENDS,
                Duration.between(run.now, until),
                "the freeze " + by.frozen().get().name() + " ends"));
  }

  void forget(String path) {
    run.dropTimers(Purpose.FREEZE_ENDS, timer -> timer.path().equals(path));
  }

  /** Whether a pause or freeze blocks the step. */
  static boolean stands(StepMemory step) {
    return step.phase() instanceof StepPhase.Switched
        || step.holds.current().filter(hold -> hold.kind() == Hold.Kind.FREEZE).isPresent();
  }

  /** Parks a step because its own run is paused. */
  void stopped(Node node, Pause pause) {
    park(node, pause.withWayOn(), Optional.empty());
  }

  private void park(Node node, Text why, Optional<Standstill> by) {
    StepMemory step = run.step(node);
    step.standStill(Run.cut(why, 500));
    step.time.suspend(run.now, by);
  }

  /** Handles a failed subscription. No signal would wake the step, so a responder has to act. */
  void notHeard(Node node, CallFailure failure) {
    StepMemory step = run.step(node);
    if (!(step.phase() instanceof StepPhase.Switched)) {
      return;
    }
    Text why = Text.of("pause.watch-failed", step.detail(), failure.message());
    if (node.aside()) {
      run.ends.fail(node, RunbookError.SWITCHES_UNKNOWN, why, StepState.FAILED);
    } else {
      Hold.Kind kind = step.tries.unknown() ? Hold.Kind.UNKNOWN : Hold.Kind.STEP;
      run.ends.hold(node, kind, RunbookError.SWITCHES_UNKNOWN, why, step.tries.unknown());
    }
  }

  /**
   * Stops the step and returns true. If its outcome is unknown and it is unsafe to repeat, holds it
   * for responders instead.
   */
  boolean cancel(Node node) {
    StepMemory step = run.step(node);
    if (step.tries.unknown() && run.facts(node).repeat() != Repeat.SAFE) {
      run.ends.holdUnknown(node, Text.of("run.lost.switch", run.templates.label(node)));
      return step.over();
    }
    step.comeToRest();
    return true;
  }

  /** All paused or frozen steps, for the caller to retry. */
  List<Node> released() {
    return List.copyOf(run.memory.steps().entrySet()).stream()
        .filter(entry -> stands(entry.getValue()))
        .map(entry -> run.tree.node(entry.getKey()))
        .toList();
  }

  /**
   * Extends the step's deadline by the time that it was blocked. Returns whether it was blocked
   * partway through its change.
   */
  boolean resume(StepMemory step) {
    boolean midway = step.time.standstill().map(Standstill::midway).orElse(false);
    step.time.resume(run.now);
    step.calls.forgetOutage();
    step.holds.close();
    step.say(Text.EMPTY);
    return midway;
  }
}
