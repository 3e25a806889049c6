package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.runs.pause.Failover;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.ChangeList;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.locks.Locks;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;
import java.util.Optional;

/**
 * Handles a Temporal reset, a database restore or a failover. The history no longer shows what the
 * run did after that point, so each change counts as interrupted until a probe or a responder
 * determines its outcome. Earlier approvals become invalid.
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
    if (run.memory.losses.notice(reset, run.step(node).resets, run.now)) {
      boolean failover = Failover.versionIn(reset).isPresent();
      run.note(failover ? Text.of("failover.note") : Text.of("reset.note", reset));
      locks.lost();
      gates.invalidateAfterReset();
    }
  }

  /**
   * Whether a forgotten run of this cleanup may not cover a change, which was made later, or by
   * hand at any time.
   */
  boolean precedesItsChange(Node node) {
    if (!node.unwinding()
        || run.step(node).resets.blocking().isEmpty()
        || !run.memory.follows(RuleChange.PROBED_CLEANUP_COVERS_NO_LATER_CHANGE)) {
      return false;
    }
    Node owner = node.origin.orElseThrow();
    return run.changes.all().stream()
        .map(ChangeList.ChangedStep::node)
        .filter(it -> it.inside(owner))
        .map(run::step)
        .anyMatch(it -> it.holds.doneByHand() || run.memory.losses.hasSentSinceLoss(it.resets));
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

  /**
   * Acknowledges the reset for the whole run, and resumes every step that is held for it. A step
   * without a blocking reset was held only because an abort may have been lost.
   */
  void acknowledged(Node node) {
    Optional<String> reset = run.step(node).resets.blocking();
    reset.ifPresent(run.memory.losses::acknowledge);
    goOn(run.step(node));
    for (StepMemory step : List.copyOf(run.memory.steps().values())) {
      boolean waits = step.holds.current().map(h -> h.kind() == Hold.Kind.RESET).orElse(false);
      if (waits && step.resets.blocking().equals(reset)) {
        goOn(step);
      }
    }
  }

  /** Resumes the step after a probe has ruled out the change, or a responder has retried it. */
  void cleared(Node node) {
    StepMemory step = run.step(node);
    step.resets.clearBlocking();
    goOn(step);
  }

  /** Re-enters the step, so that its gate, if any, requests approval again. */
  private static void goOn(StepMemory step) {
    step.resets.forgetBlocking();
    step.holds.close();
    step.time.dropDeadline();
    step.tries.stopDoubting();
    step.say(Text.EMPTY);
    step.enter();
  }
}
