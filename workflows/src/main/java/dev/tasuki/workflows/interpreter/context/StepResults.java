package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.type.Kept;
import dev.tasuki.values.type.Values;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts the results of steps to values for expressions. */
public record StepResults(StepTree tree) {
  /** Whether steps of this kind are read as {@code steps.ID}. */
  static boolean has(Step step) {
    return switch (step) {
      case Step.Action _, Step.Run _, Step.Block _, Step.Loop _, Step.Ask _ -> true;
      case Step.Leaf _, Step.Composite _ -> false;
    };
  }

  /** The value of {@code steps.ID}; empty until the step has a result. */
  public Optional<Object> of(Node node) {
    StepMemory step = tree.step(node);
    return switch (node.step) {
      case Step.Action action when action.keep().isEmpty() ->
          step.result.output().map(o -> Values.fromJson(o, tree.facts(node).output()));
      case Step.Loop _ ->
          step.inside.entered() && step.loop.items().isPresent()
              ? Optional.of(items(node))
              : Optional.empty();
      case Step.Action _, Step.Run _, Step.Block _, Step.Ask _ -> step.result.value();
      case Step.Leaf _, Step.Composite _ -> Optional.empty();
    };
  }

  /** The value of {@code steps.ID} in an undo or a {@code finally}. */
  Optional<Object> forCleanup(Node node) {
    return tree.step(node).tries.forCleanup(of(node));
  }

  /** The values that a {@code set} has named. */
  SortedMap<String, Object> named(Node set) {
    return StepBindings.byName(tree.step(set).result.value().orElse(null));
  }

  /** One {@code {item, state, steps}} for each item, in their order. */
  private List<Object> items(Node loop) {
    List<Object> list = new ArrayList<>();
    List<Object> items = tree.step(loop).loop.items().orElseThrow();
    for (Node item : loop.children) {
      SortedMap<String, Object> one = new TreeMap<>();
      one.put("item", Kept.read(items.get(item.part)));
      one.put("state", itemState(item).word());
      SortedMap<String, Object> steps = new TreeMap<>();
      for (Node node : inFrame(item)) {
        if (node.step.head().named()
            && has(node.step)
            && Outline.visibilityAtEnd(node.placed, loop.placed).visible()) {
          steps.put(node.step.name(), of(node));
        }
      }
      one.put("steps", steps);
      list.add(one);
    }
    return list;
  }

  private static List<Node> inFrame(Node item) {
    return item.children.isEmpty()
        ? List.of()
        : List.copyOf(item.children.getFirst().frame.nodes.values());
  }

  /** The state of a loop item. A tolerated failure inside it does not fail the item. */
  public StepState itemState(Node item) {
    StepMemory step = tree.step(item);
    if (!step.over()) {
      return tree.held(item)
          ? StepState.HELD
          : step.inside.entered() ? StepState.RUNNING : StepState.NOT_RUN;
    }
    return step.state();
  }
}
