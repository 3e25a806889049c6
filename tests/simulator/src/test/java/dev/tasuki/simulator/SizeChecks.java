package dev.tasuki.simulator;

import dev.tasuki.values.json.JsonSize;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;
import java.util.Map;

/** Checks that a run keeps and returns no more than its limits allow. */
record SizeChecks(Scene scene, String run, RunMemory memory) {
  void check(List<RunOrder> orders) {
    if (!scene.occurred.contains(Fault.RESULT_LARGE)) {
      return;
    }
    orders.forEach(this::checkOutputs);
    Invariant.LIMITS_HOLD.require(
        memory.steps().entrySet().stream().mapToInt(this::logOfRead).sum()
            <= SimulatedExecution.LIMITS.state(),
        "a run keeps more of its reads than it may",
        run);
  }

  private void checkOutputs(RunOrder order) {
    Invariant.LIMITS_HOLD.require(
        !(order instanceof RunOrder.Finish finish)
            || JsonSize.isAtMost(finish.outputs(), SimulatedExecution.LIMITS.value()),
        "a run ends with outputs that are too large",
        run);
  }

  /** The generator names the reads of a body {@code read}, and a number. */
  private int logOfRead(Map.Entry<String, StepMemory> step) {
    StepId id = new StepId(run, step.getKey());
    if (!id.name().startsWith("read") || scene.plan.isCleanup(id)) {
      return 0;
    }
    return step.getValue()
        .result
        .output()
        .map(it -> it.get("log"))
        .map(it -> it.toString().length())
        .orElse(0);
  }
}
