package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.catalogue.NamedObjects;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names by which users find a run: its hosts, its objects and its loop items. */
record TouchedObjects(Run run) {
  private static final Pattern NAME = Pattern.compile("(?!secret:)\\S{1,253}");

  /** Those that its parameters name, and those that a step has begun to read or to change. */
  List<String> names() {
    return Stream.concat(
            run.start.body().parameters().values().stream(),
            run.tree.inOrder(run.memory.steps(), step -> step.time.started().isPresent()).stream()
                .flatMap(this::of))
        .flatMap(value -> value instanceof List<?> items ? items.stream() : Stream.of(value))
        .filter(String.class::isInstance)
        .map(String.class::cast)
        .filter(NAME.asMatchPredicate())
        .distinct()
        .sorted()
        .toList();
  }

  private Stream<Object> of(Node node) {
    if (node.item()) {
      return Stream.of(run.templates.itemName(node));
    }
    if (!(node.step instanceof Step.Action action)) {
      return Stream.empty();
    }
    List<String> targetFields = node.facts.map(ActionFacts::targetFields).orElse(List.of());
    return NamedObjects.in(action.action(), targetFields, run.step(node).inputs.values());
  }
}
