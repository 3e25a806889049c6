package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.JsonSize;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.SizeLimits;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps a run within its {@link SizeLimits}.
 *
 * <p>Only the result of a read is ever dropped. That of a change is kept whatever it weighs, since
 * its undo may need it, and the run then starts nothing more. An undo, a {@code finally} and a
 * guard have no limit, so that a full run can still be rolled back.
 */
public final class RunSize {
  private final Run run;
  private final SizeLimits limits;
  private final StateWeight weight;

  RunSize(Run run, SizeLimits limits) {
    this.run = run;
    this.limits = limits;
    this.weight = new StateWeight(run.memory);
  }

  /** As in {@link SizeLimits#state}. */
  public long bytes() {
    return weight.bytes();
  }

  /** Call it whenever a step may have other inputs or another result. */
  public void changed(String path) {
    weight.changed(path);
  }

  /** Holds a step that is about to begin, and returns true, if the run keeps too much already. */
  public boolean holdIfFull(Node node) {
    StepMemory step = run.step(node);
    boolean hasBegun = step.tries.unknown() || step.calls.inGroup() > 0;
    if (hasBegun || !isFullFor(node)) {
      return false;
    }
    hold(node, Text.of("size.run-full", bytes(), limits.state(), advice()));
    return true;
  }

  /** Drops a read's result, holds the step and returns true, if the result does not fit. */
  public boolean holdIfResultTooLarge(Node node) {
    if (run.tree.changes(node) || run.ends.stopping(node) || !isFullFor(node)) {
      return false;
    }
    Text why = Text.of("size.result-dropped", bytes(), limits.state(), advice());
    run.step(node).result.forget();
    changed(node.path);
    hold(node, why);
    return true;
  }

  /**
   * Returns the inputs of an action or a child run.
   *
   * @throws RunbookException {@code VALUE_TOO_LARGE}
   */
  public SortedMap<String, Object> checkedInputs(Node node, SortedMap<String, Object> inputs) {
    if (!node.aside() && isTooLarge(inputs)) {
      throw new RunbookException(
          RunbookError.VALUE_TOO_LARGE,
          Text.of("size.inputs", largest(inputs), JsonSize.of(inputs), limits.value()));
    }
    return inputs;
  }

  /** Why the run cannot end with these outputs; empty if it can. */
  public Optional<Text> refusalOfOutputs(SortedMap<String, Object> outputs) {
    if (!isTooLarge(outputs)) {
      return Optional.empty();
    }
    return Optional.of(
        Text.of(
            "size.outputs",
            largest(outputs),
            JsonSize.of(outputs),
            limits.value(),
            RunbookError.VALUE_TOO_LARGE.id()));
  }

  private boolean isFullFor(Node node) {
    return run.memory.follows(RuleChange.SIZE_IS_LIMITED)
        && !node.aside()
        && bytes() > limits.state();
  }

  private boolean isTooLarge(SortedMap<String, Object> values) {
    return run.memory.follows(RuleChange.SIZE_IS_LIMITED)
        && !JsonSize.isAtMost(values, limits.value());
  }

  /** This ignores {@code on-failure}, or a full run would pass over all its remaining steps. */
  private void hold(Node node, Text why) {
    run.step(node).reportError(RunbookError.VALUE_TOO_LARGE);
    run.ends.hold(node, Hold.Kind.STEP, RunbookError.VALUE_TOO_LARGE, why, false);
  }

  /** Names the step that keeps the most, over all items of its loops. */
  private Text advice() {
    SortedMap<String, Long> byName = new TreeMap<>();
    weight
        .ofSteps()
        .forEach((path, bytes) ->
            run.tree.find(path).ifPresent(it -> byName.merge(it.step.name(), bytes, Long::sum)));
    return Text.of("size.advice", heaviest(byName));
  }

  private static String largest(SortedMap<String, Object> values) {
    SortedMap<String, Long> byName = new TreeMap<>();
    values.forEach((name, value) -> byName.put(name, JsonSize.of(value)));
    return heaviest(byName);
  }

  private static String heaviest(SortedMap<String, Long> byName) {
    return Collections.max(byName.entrySet(), Map.Entry.comparingByValue()).getKey();
  }
}
