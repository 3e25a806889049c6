package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.systems.Notifications;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Relates the steps under an {@code undo} to the inputs that responders have replaced in its
 * change. An undo that repeats the template of such an input follows the replacement.
 */
public record ReplacedInputs(RunMemory memory, StepTree tree, Node change) {
  /** Returns a step's inputs, with {@code input.NAME} for templates that follow a replacement. */
  public static SortedMap<String, Object> followedIn(
      RunMemory memory, StepTree tree, Node node, SortedMap<String, Object> with) {
    if (node.role != Node.Role.UNDO || !memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE)) {
      return with;
    }
    Node change = node.origin.orElseThrow();
    Set<String> replaced = tree.step(change).inputs.replaced().keySet();
    // In a block, the same template reads other parameters.
    if (replaced.isEmpty() || node.frame.withParameters() != change.frame.withParameters()) {
      return with;
    }
    return StepBindings.byName(
        substitute(with, new ReplacedInputs(memory, tree, change).substitutes(replaced)));
  }

  /** A template that the change uses twice has no single replacement. */
  private SortedMap<String, String> substitutes(Set<String> replaced) {
    List<Object> all = values(change.action().with()).toList();
    SortedMap<String, String> substitutes = new TreeMap<>();
    replaced.forEach(name -> addTemplates(written(name), "input." + name, substitutes));
    substitutes.keySet().removeIf(template -> Collections.frequency(all, template) > 1);
    return substitutes;
  }

  private static void addTemplates(
      Object written, String expression, Map<String, String> substitutes) {
    if (written instanceof Map<?, ?> entries) {
      entries.forEach((key, value) ->
          addTemplates(value, expression + "[" + Json.write(key) + "]", substitutes));
    } else if (written instanceof String text && !StepBindings.read(text).isEmpty()) {
      substitutes.put(text, "${" + expression + "}");
    }
  }

  private static Object substitute(Object written, Map<String, String> substitutes) {
    return switch (written) {
      case Map<?, ?> entries -> {
        SortedMap<String, Object> copy = StepBindings.byName(entries);
        copy.replaceAll((_, value) -> substitute(value, substitutes));
        yield copy;
      }
      case List<?> items -> items.stream().map(item -> substitute(item, substitutes)).toList();
      case String text -> substitutes.getOrDefault(text, text);
      default -> written;
    };
  }

  /** Returns the replaced inputs for which the undo may still use the runbook's original value. */
  public List<String> notFollowed(Set<String> replaced) {
    Map<String, String> substitutes =
        memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE) ? substitutes(replaced) : new TreeMap<>();
    List<Object> used = new ArrayList<>();
    change.placed.inside(Slot.Kind.UNDO).forEach(step -> addUsed(step, substitutes, used));
    return used.isEmpty()
        ? List.of()
        : replaced.stream().filter(name -> !isFollowed(name, used)).toList();
  }

  /** Returns the replaced inputs whose original value a {@code finally} around the change uses. */
  public List<String> keptByFinally(Node owner, Set<String> replaced) {
    List<Object> used = new ArrayList<>();
    owner.placed.inside(Slot.Kind.FINALLY).stream()
        .filter(it ->
            !(it.step() instanceof Step.Action action && Notifications.include(action.action())))
        .forEach(step -> addUsed(step, new TreeMap<>(), used));
    return replaced.stream().filter(name -> usesWritten(name, used)).toList();
  }

  private static void addUsed(
      PlacedStep placed, Map<String, String> substitutes, List<Object> used) {
    switch (placed.step()) {
      case Step.Action action -> used.add(substitute(action.with(), substitutes));
      case Step.Block block -> used.add(block.with());
      case Step.Run child -> used.add(child.with());
      case Step.Set set -> used.add(set.values());
      case Step.Loop loop -> used.add(loop.in());
      case Step.Leaf _, Step.Composite _ -> {}
    }
    if (!(placed.step() instanceof Step.Block)) {
      placed.inside().forEach(inner -> addUsed(inner, substitutes, used));
    }
  }

  private boolean isFollowed(String name, List<Object> used) {

    boolean namesThePlace = tree.facts(change).targetFields().contains(name);
    return !usesWritten(name, used)
        && (!namesThePlace || StepBindings.read(used).contains(new Reference("input", name)));
  }

  private boolean usesWritten(String name, List<Object> used) {
    return !Collections.disjoint(StepBindings.read(used), StepBindings.read(written(name)))
        || !Collections.disjoint(values(used).toList(), values(written(name)).toList());
  }

  private Object written(String name) {
    return change.action().with().getOrDefault(name, List.of());
  }

  private static Stream<Object> values(@Nullable Object tree) {
    return switch (tree) {
      case null -> Stream.empty();
      case Map<?, ?> entries -> entries.values().stream().flatMap(ReplacedInputs::values);
      case List<?> items -> items.stream().flatMap(ReplacedInputs::values);
      default -> Stream.of(tree);
    };
  }
}
