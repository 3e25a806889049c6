package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.values.json.JsonSize;
import dev.tasuki.values.json.PackedJson;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Knows what the inputs and results of a run's steps weigh. A long text, such as a script, counts
 * once, as in the state that is carried into the next execution.
 */
final class StateWeight {
  private final RunMemory memory;
  private final SortedMap<String, PackedJson.Parts> weighed = new TreeMap<>();
  private final SortedSet<String> changed;

  /** How many steps hold each long text. */
  private final Map<String, Integer> holders = new LinkedHashMap<>();

  private long bytes;

  StateWeight(RunMemory memory) {
    this.memory = memory;
    this.changed = new TreeSet<>(memory.steps().keySet());
  }

  void changed(String path) {
    changed.add(path);
  }

  /** Weighs only the steps that have changed since the last call. */
  long bytes() {
    changed.forEach(this::weigh);
    changed.clear();
    return bytes;
  }

  /** What each step would weigh alone, by its path. */
  SortedMap<String, Long> ofSteps() {
    var _ = bytes();
    SortedMap<String, Long> steps = new TreeMap<>();
    weighed.forEach((path, parts) ->
        steps.put(path, parts.rest() + parts.shared().stream().mapToLong(JsonSize::of).sum()));
    return steps;
  }

  private void weigh(String path) {
    PackedJson.Parts before = weighed.remove(path);
    StepMemory step = memory.steps().get(path);
    if (step != null) {
      PackedJson.Parts now = PackedJson.parts(List.of(step.inputs.values(), step.result.stored()));
      weighed.put(path, now);
      bytes += now.rest();
      now.shared().forEach(this::hold);
    }
    if (before != null) {
      bytes -= before.rest();
      before.shared().forEach(this::release);
    }
  }

  private void hold(String text) {
    if (holders.merge(text, 1, Integer::sum) == 1) {
      bytes += JsonSize.of(text);
    }
  }

  private void release(String text) {
    if (holders.merge(text, -1, Integer::sum) == 0) {
      holders.remove(text);
      bytes -= JsonSize.of(text);
    }
  }
}
