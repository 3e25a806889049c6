package dev.tasuki.runbook.plan;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.ExpressionTree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Where the names in the expressions of one runbook, or of one block, get their values. */
final class ValueSources {
  private final String file;
  private final Map<String, Step> steps = new HashMap<>();
  private final Map<String, Expression> variables = new HashMap<>();

  /** An expression, and the sources of the names in it. */
  record Source(ExpressionTree tree, ValueSources scope) {}

  ValueSources(String file, List<Step> body) {
    this.file = file;
    body.forEach(this::add);
  }

  private void add(Step step) {
    steps.put(step.name(), step);
    if (step instanceof Step.Set set) {
      variables.putAll(set.values());
    }
    if (!(step instanceof Step.Block)) {
      step.children().forEach(this::add);
    }
  }

  /** What defines a variable, an output of a block, or a value that a step keeps. */
  Optional<Source> of(List<String> path) {
    if (path.size() == 2 && path.getFirst().equals("vars")) {
      return source(variables.get(path.get(1)), this);
    }
    if (path.size() != 3 || !path.getFirst().equals("steps")) {
      return Optional.empty();
    }
    return switch (steps.get(path.get(1))) {
      case Step.Block block ->
          source(block.outputs().get(path.get(2)), new ValueSources(block.block(), block.steps()));
      case Step.Action action -> source(action.keep().get(path.get(2)), this);
      case null, default -> Optional.empty();
    };
  }

  /** The id of the runbook or block. */
  String file() {
    return file;
  }

  /** The action or block of which a path below {@code steps} names an output. */
  Optional<String> giver(List<String> path) {
    if (path.size() < 3) {
      return Optional.empty();
    }
    return switch (steps.get(path.get(1))) {
      case Step.Block block -> Optional.of(block.block());
      case Step.Action action when !action.keep().containsKey(path.get(2)) ->
          Optional.of(action.action());
      case null, default -> Optional.empty();
    };
  }

  /** The title of a step, or else that of the first step in it that has one. */
  Optional<Template> title(String id) {
    return Optional.ofNullable(steps.get(id)).flatMap(ValueSources::title);
  }

  private static Optional<Template> title(Step step) {
    return step.head()
        .title()
        .or(() -> step.children().stream().flatMap(child -> title(child).stream()).findFirst());
  }

  private static Optional<Source> source(@Nullable Expression written, ValueSources scope) {
    return Optional.ofNullable(written)
        .flatMap(one -> ExpressionTree.written(one.text()))
        .map(tree -> new Source(tree, scope));
  }
}
