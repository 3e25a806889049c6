package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.StepVisibility;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@code steps}, {@code state} and {@code vars} that one step can see. Names are resolved
 * lazily, because a step in a long runbook reads few of those before it.
 */
final class VisibleSteps {
  private final RunMemory memory;
  private final StepTree tree;
  private final StepResults results;
  private final List<Frame> frames;
  private final boolean cleanup;
  private final Function<PlacedStep, StepVisibility> visibility;

  /** Takes the frames innermost first. If several define a name, the outermost one wins. */
  VisibleSteps(
      RunMemory memory,
      StepTree tree,
      StepResults results,
      List<Frame> frames,
      boolean cleanup,
      Function<PlacedStep, StepVisibility> visibility) {
    this.memory = memory;
    this.tree = tree;
    this.results = results;
    this.cleanup = cleanup;
    this.frames = List.copyOf(frames);
    this.visibility = visibility;
  }

  Map<String, Object> steps() {
    return new LazyMap(this::ids, this::result);
  }

  Map<String, Object> states() {
    return new LazyMap(this::ids, this::state);
  }

  Map<String, Object> failures() {
    return new LazyMap(this::ids, this::failure);
  }

  Map<String, Object> vars() {
    return new LazyMap(this::variables, this::variable);
  }

  private SortedSet<String> ids() {
    SortedSet<String> ids = new TreeSet<>();
    frames.forEach(frame -> ids.addAll(frame.ids()));
    return ids;
  }

  private SortedSet<String> variables() {
    SortedSet<String> variables = new TreeSet<>();
    frames.forEach(frame -> variables.addAll(frame.variables()));
    return variables;
  }

  /** The reserved id {@code run} gives the run's outcome to the runbook's {@code finally}. */
  private Optional<Object> state(String id) {
    if (id.equals("run")) {
      return Optional.of(
          memory.ending().map(RunMemory.Ending::outcome).orElse(RunState.DONE).word());
    }
    return step(id).map(step -> step.state().word());
  }

  /** The category of a step's last failure, or an empty string if it has not failed. */
  private Optional<Object> failure(String id) {
    return step(id).map(VisibleSteps::failureOf);
  }

  private static String failureOf(StepMemory step) {
    return step.state() == StepState.DONE
        ? ""
        : step.calls
            .failure()
            .or(() -> step.error())
            .map(code -> code.category().word())
            .orElse("");
  }

  private Optional<StepMemory> step(String id) {
    return last(
        frame -> frame.named(id),
        node ->
            visibility.apply(node.placed).visible()
                ? Optional.of(tree.step(node))
                : Optional.empty());
  }

  private Optional<Object> result(String id) {
    return last(
        frame -> frame.named(id),
        node ->
            StepResults.has(node.step)
                ? seen(node, cleanup ? results::forCleanup : results::of)
                : Optional.empty());
  }

  private Optional<Object> variable(String name) {
    return last(
        frame -> frame.setting(name),
        node -> seen(node, set -> Optional.ofNullable(results.named(set).get(name))));
  }

  private <T> Optional<T> last(
      Function<Frame, List<Node>> nodes, Function<Node, Optional<T>> value) {
    return frames.stream()
        .flatMap(frame -> nodes.apply(frame).stream())
        .flatMap(node -> value.apply(node).stream())
        .reduce((_, later) -> later);
  }

  /** Wraps a value in a CEL optional, but only if it may be absent. */
  private Optional<Object> seen(Node node, Function<Node, Optional<Object>> value) {
    StepVisibility seen = visibility.apply(node.placed);
    if (!seen.visible()) {
      return Optional.empty();
    }
    Optional<Object> there = value.apply(node);
    return seen == StepVisibility.SURE ? there : Optional.of(there);
  }

  private static final class LazyMap extends AbstractMap<String, Object> {
    private final Supplier<SortedSet<String>> names;
    private final Function<String, Optional<Object>> values;

    LazyMap(Supplier<SortedSet<String>> names, Function<String, Optional<Object>> values) {
      this.names = names;
      this.values = values;
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
      return key instanceof String name ? values.apply(name).orElse(null) : null;
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
      return key instanceof String name && values.apply(name).isPresent();
    }

    @Override
    public Set<Map.Entry<String, Object>> entrySet() {
      SortedMap<String, Object> all = new TreeMap<>();
      for (String name : names.get()) {
        values.apply(name).ifPresent(value -> all.put(name, value));
      }
      return all.entrySet();
    }
  }
}
