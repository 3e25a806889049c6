package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.CleanUp;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the {@code finally} step that reverts a change. The language does not link the two, so this
 * looks for a step with the same action, object kind or AWS service as the change or its undo. If a
 * group makes the same call several times, only the first one matches.
 */
final class CleanUps {
  private final Run run;

  CleanUps(Run run) {
    this.run = run;
  }

  Optional<CleanUp> of(Node change) {
    if (!(change.step instanceof Step.Action)) {
      return Optional.empty();
    }
    return change.outwards().stream()
        .filter(group -> !group.lastly.isEmpty() && isFirstOfItsKind(change, group))
        .flatMap(group -> actions(group.lastly))
        .filter(last -> ends(last, change) && state(last) != StepState.SKIPPED)
        .findFirst()
        .map(last -> new CleanUp(run.templates.label(last), state(last) == StepState.DONE));
  }

  private boolean isFirstOfItsKind(Node change, Node group) {
    return actions(List.of(group))
        .filter(other -> call(other).equals(call(change)) && state(other) != StepState.SKIPPED)
        .allMatch(other -> other.order() >= change.order());
  }

  private boolean ends(Node last, Node change) {
    return run.tree.changes(last)
        && Stream.concat(Stream.of(change), actions(change.undo))
            .anyMatch(it -> subject(it).equals(subject(last)));
  }

  private static List<Object> call(Node node) {
    Step.Action action = node.action();
    return List.of(action.action(), subject(node), action.with().getOrDefault("operation", ""));
  }

  private static Object subject(Node node) {
    Step.Action action = node.action();
    return action
        .with()
        .getOrDefault(action.awsOperation().isPresent() ? "service" : "kind", action.action());
  }

  /** The actions among these steps and inside them, without those of skipped groups. */
  private Stream<Node> actions(List<Node> nodes) {
    return nodes.stream()
        .flatMap(node ->
            node.step instanceof Step.Action
                ? Stream.of(node)
                : state(node) == StepState.SKIPPED ? Stream.empty() : actions(node.children));
  }

  private StepState state(Node node) {
    StepMemory memory = run.memory.steps().get(node.path);
    return memory == null ? StepState.PENDING : memory.state();
  }
}
