package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.locks.Locks;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;
import java.util.Optional;

/**
 * Handles a Temporal reset or database restore. The history no longer shows what the run did after
 * that point, so each change counts as interrupted until a probe or a responder determines its
 * outcome. Earlier approvals become invalid.
 */
final class Resets {
  private final Run run;
  private final Gatekeeper gates;
  private final Locks locks;

  Resets(Run run, Gatekeeper gates, Locks locks) {
    this.run = run;
    this.gates = gates;
    this.locks = locks;
  }

  /**
   * Records that a handler refused to act because of a reset that is not yet cleared for this step.
   */
  void seen(Node node, String reset) {
    StepMemory step = run.step(node);
    boolean news = run.memory.resets.add(reset);
    step.reset = Optional.of(reset);
    step.sent = step.sent.examinedAt(run.now);
    if (news) {
      run.memory.lossFound = step.sent.latest();
      run.note(Text.of("reset.note", reset));
      locks.lost();
      for (var gate : List.copyOf(run.memory.gates.entrySet())) {
        voids(run.tree.node(gate.getKey()), gate.getValue());
      }
    }
    if (step.sentAcrossReset) {
      // It counts among the forgotten attempts, of which a probe or a responder explains only one.
      step.sent = step.sent.withoutLatest();
      step.sentAcrossReset = false;
    }
  }

  private void voids(Node node, GateMemory gate) {
    switch (gate.state) {
      case PASSED -> {
        gate.state = GateMemory.State.CLOSED;
        gate.resetSince = true;
      }
      case OPEN, PREPARING -> {
        List<String> waiters = List.copyOf(gate.waiters);
        if (!gate.decisions.isEmpty() && !waiters.isEmpty()) {
          gates.ask(node, run.tree.node(waiters.getFirst()), List.of(GateMemory.RESET));
        }
      }
      case DENIED, CLOSED -> {}
    }
  }

  /** Holds a repeatable step until a responder acknowledges the reset. */
  void ask(Node node) {
    run.ends.hold(
        node,
        Hold.Kind.RESET,
        RunbookError.RUN_RESET,
        Text.of("reset.may-have-acted", run.templates.label(node)),
        true);
  }

  /** A person has acknowledged the reset for the whole run. */
  void acknowledged(Node node) {
    String reset = run.step(node).reset.orElseThrow();
    run.memory.acknowledged.add(reset);
    goOn(run.step(node));
    for (StepMemory step : List.copyOf(run.memory.steps.values())) {
      boolean waits = step.hold.map(h -> h.kind() == Hold.Kind.RESET).orElse(false);
      if (waits && step.reset.equals(Optional.of(reset))) {
        goOn(step);
      }
    }
  }

  /** It is known that it did not happen, or a person wants it: this step may be tried. */
  void cleared(Node node) {
    StepMemory step = run.step(node);
    step.reset.ifPresent(reset -> step.cleared.add(reset));
    goOn(step);
  }

  /** Re-enters the step, so that its gate, if any, requests approval again. */
  private static void goOn(StepMemory step) {
    step.reset = Optional.empty();
    step.hold = Optional.empty();
    step.deadline = Optional.empty();
    step.unknown = false;
    step.say(Text.EMPTY);
    step.enter();
  }
}
