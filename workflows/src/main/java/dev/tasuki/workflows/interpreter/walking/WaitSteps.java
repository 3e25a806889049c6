package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Values;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** Runs {@code wait} steps. */
final class WaitSteps {
  private static final Duration LONGEST = Duration.ofDays(400);

  private final Run run;

  WaitSteps(Run run) {
    this.run = run;
  }

  /** An interrupted wait keeps its original deadline. */
  void enter(Node node, Step.Wait wait) {
    StepMemory step = run.step(node);
    try {
      Instant until = step.time.deadline().orElse(run.now);
      if (step.time.deadline().isEmpty()) {
        until = until(Expressions.renderNeeded(wait.time(), run.scope.of(node)));
        step.time.limitTo(until);
      }
      Duration left = Duration.between(run.now, until);
      if (left.compareTo(LONGEST) > 0) {
        step.time.dropDeadline();
        run.ends.fail(
            node,
            RunbookError.VALUE_OUT_OF_BOUNDS,
            Text.of("wait.too-long", until),
            StepState.FAILED);
        return;
      }
      if (left.compareTo(Duration.ZERO) <= 0) {
        run.over(node, StepState.DONE, Text.of("wait.time-passed"));
        return;
      }
      if (run.dryRun.on()) {
        run.dryRun.waived(node, Text.of("wait.would-wait", until));
        return;
      }
      step.showWaiting();
      step.say(Text.of("run.waits", until));
      run.ends.rest(
          node, Purpose.WAIT, left, run.templates.label(node) + " · waits until " + until);
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }

  private Instant until(Object time) {
    if (time instanceof Instant moment) {
      return moment;
    }
    if (time instanceof String text && text.contains("T") && !text.startsWith("P")) {
      try {
        return Instant.parse(text);
      } catch (DateTimeParseException e) {
        throw new RunbookException(
            RunbookError.EXPRESSION_INVALID, Text.of("wait.invalid-time", Run.cut(text, 100)), e);
      }
    }
    return run.now.plus(Values.duration(time));
  }

  void over(Node node) {
    run.over(node, StepState.DONE, Text.EMPTY);
  }
}
