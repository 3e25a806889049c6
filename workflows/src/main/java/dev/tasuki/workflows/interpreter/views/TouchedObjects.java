package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names by which users find a run: its hosts, its objects and its loop items. */
record TouchedObjects(Run run) {
  private static final Pattern NAME = Pattern.compile("(?!secret:)\\S{1,253}");
  private static final Pattern AWS_RESOURCE =
      Pattern.compile(
          "(?i)(.*(id|identifier|name|arn)|bucket|cluster|queueUrl|resource|service)s?");

  /** Those that its parameters name, and those that a step has begun to read or to change. */
  List<String> names() {
    return Stream.concat(
            run.start.body().parameters().values().stream(),
            run.tree.inOrder(run.memory.steps, step -> step.time.started().isPresent()).stream()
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
    SortedMap<String, Object> inputs = run.step(node).inputs.values();
    if (node.step instanceof Step.Action action && action.action().equals("aws.call")) {
      return inRequest("", inputs.getOrDefault("params", List.of()));
    }
    return node.facts.stream()
        .flatMap(facts -> facts.targetFields().stream())
        .flatMap(field -> Stream.ofNullable(inputs.get(field)));
  }

  /** The values that name a resource, at any depth of a request to AWS. */
  private static Stream<Object> inRequest(String field, Object value) {
    return switch (value) {
      case Map<?, ?> fields ->
          fields.entrySet().stream()
              .filter(one -> one.getValue() != null)
              .flatMap(one -> inRequest(String.valueOf(one.getKey()), one.getValue()));
      case List<?> items ->
          items.stream().filter(Objects::nonNull).flatMap(item -> inRequest(field, item));
      default -> AWS_RESOURCE.matcher(field).matches() ? Stream.of(value) : Stream.empty();
    };
  }
}
