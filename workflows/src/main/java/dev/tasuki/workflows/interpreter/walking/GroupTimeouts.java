package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.time.Duration;

/** Enforces the overall timeout of a group, loop, parallel or choice. */
final class GroupTimeouts {
  private final Run run;
  private final Stopping stopping;

  GroupTimeouts(Run run, Stopping stopping) {
    this.run = run;
    this.stopping = stopping;
  }

  void enter(Node node) {
    StepMemory step = run.step(node);
    if (!(node.step instanceof Step.Composite group)
        || group.timeout().isEmpty()
        || node.role == Node.Role.ITEM
        || step.inside.lateTimer().isPresent()) {
      return;
    }
    try {
      Duration timeout = run.templates.duration(node, group.timeout().get());
      step.time.limitTo(run.now.plus(timeout));
      String summary = "time for " + run.templates.label(node) + " is up";
      step.inside.startTimer(run.timer(node.path, Purpose.GROUP_LATE, timeout, summary));
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }

  void up(Node node) {
    StepMemory step = run.step(node);
    step.inside.timerFired(step.phase() instanceof StepPhase.Inside);
  }

  /** Stops the steps of a timed-out group, awaits them, and applies {@code on-timeout}. */
  void advance(Node node) {
    if (!stopping.inside(node)) {
      return;
    }
    StepMemory step = run.step(node);
    Text why =
        step.time
            .deadline()
            .map(by -> Text.of("run.late.plain", by))
            .orElse(Text.of("late.untimed"));
    OnTimeout then =
        node.step instanceof Step.Composite group && !node.aside()
            ? group.onTimeout()
            : OnTimeout.CONTINUE;
    if (node.aside()) {
      step.reportError(RunbookError.STEP_LATE);
    }
    switch (then) {
      case HOLD -> run.ends.hold(node, Hold.Kind.GROUP, RunbookError.STEP_LATE, why, false);
      case CONTINUE -> {
        run.leaveInside(node);
        run.over(node, StepState.TIMED_OUT, why);
      }
      case UNDO -> {
        run.leaveInside(node);
        run.over(node, StepState.TIMED_OUT, why);
        run.end(RunState.FAILED, Text.join(": ", run.templates.label(node), why), true);
      }
    }
  }
}
