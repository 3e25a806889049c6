package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.outline.StepReads;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import java.util.List;
import java.util.Optional;

/** Explains why an {@code until} has given up, and what a retry will do. */
final class GivenUp {
  private GivenUp() {}

  /** Returns the completed change that a retry of this read restarts. */
  static Optional<Node> change(Run run, Node reader) {
    return reader.step instanceof Step.Action action
        ? action
            .until()
            .flatMap(Until::retryFrom)
            .flatMap(id -> run.scope.meant(reader, new Reference("steps", id)))
            .filter(node -> run.step(node).state() == StepState.DONE)
        : Optional.empty();
  }

  /**
   * The failure message, with what the read saw. It says whether a retry repeats the failed change
   * or only reads again, since responders could confuse the two.
   */
  static Text why(Run run, Node reader, Until until, WaitStatus status) {
    Text why =
        until
            .giveUpMessage()
            .map(message ->
                Text.of(
                    "run.gaveup.said",
                    Run.cut(Expressions.report(message, status.bindings()), 500)))
            .orElseGet(() -> Text.of("run.gaveup.said", status.givenUp()));
    Optional<Node> restarted = change(run, reader);
    if (restarted.isPresent()) {
      return Text.of("retry.anew", why, restarted.get().path);
    }
    List<String> changes =
        StepReads.of(reader.step).stream()
            .filter(reference -> reference.root().equals("steps"))
            .flatMap(reference -> run.scope.meant(reader, reference).stream())
            .filter(run.tree::changes)
            .map(node -> node.path)
            .toList();
    return changes.isEmpty() ? why : Text.of("retry.looks", why, String.join(", ", changes));
  }
}
