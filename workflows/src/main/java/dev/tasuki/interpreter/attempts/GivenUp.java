package dev.tasuki.interpreter.attempts;

import dev.tasuki.definition.Step;
import dev.tasuki.definition.Until;
import dev.tasuki.expression.Bindings;
import dev.tasuki.expression.Expressions;
import dev.tasuki.expression.Reference;
import dev.tasuki.interpreter.context.Node;
import dev.tasuki.interpreter.context.Run;
import dev.tasuki.outline.StepReads;
import dev.tasuki.run.StepState;
import java.util.List;
import java.util.Optional;

/** Why a read that waits for something has given up. */
final class GivenUp {
  private GivenUp() {}

  /** The change that a retry starts anew. */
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
   * The condition that holds. Whoever reads it may take a retry for one of the change that failed,
   * so it says that the change is not repeated.
   */
  static String why(Run run, Node reader, Until until, Bindings bindings) {
    String why =
        until
            .giveUpMessage()
            .map(message -> "gave up: " + Run.cut(Expressions.report(message, bindings), 500))
            .orElseGet(() -> "gave up, since " + until.giveUp().orElseThrow().text());
    Optional<Node> anew = change(run, reader);
    if (anew.isPresent()) {
      return why + "; a retry starts " + anew.get().path + " anew, and asks people again";
    }
    List<String> changes =
        StepReads.of(reader.step).stream()
            .filter(reference -> reference.root().equals("steps"))
            .flatMap(reference -> run.scope.meant(reader, reference).stream())
            .filter(run.tree::changes)
            .map(node -> node.path)
            .toList();
    return changes.isEmpty()
        ? why
        : why + "; a retry looks again, and does not repeat " + String.join(", ", changes);
  }
}
