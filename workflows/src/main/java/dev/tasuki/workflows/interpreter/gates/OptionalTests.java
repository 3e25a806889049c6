package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.List;

/** Leaves out the optional connection tests that would otherwise hold up a fix at its gate. */
record OptionalTests(Run run) {
  /**
   * Whether the gate was added for an optional test, of which no attempt has an unknown outcome.
   */
  boolean isGateOfOptionalTest(Node gate) {
    return isOptional(gate) && gate.step.gate().isEmpty() && !run.step(gate).tries.unknown();
  }

  /** Whether it is an optional test that the run has not reached yet. */
  boolean isAhead(Node node) {
    return isOptional(node) && run.step(node).phase() instanceof StepPhase.Idle;
  }

  /** Skips the tests if they are the only reason that a containment would need approval. */
  void skipBeforeContainment(GateMemory gate, GateReviews reviews) {
    List<GateMemory.Part> tests =
        gate.contents.parts().stream().filter(part -> isAhead(run.tree.node(part.path()))).toList();
    List<GateMemory.Part> others =
        gate.contents.parts().stream().filter(part -> !tests.contains(part)).toList();
    if (reviews.contains(gate, gate.contents.parts()) || !reviews.contains(gate, others)) {
      return;
    }
    tests.forEach(test -> gate.contents.leaveOut(test.path()));
    for (GateMemory.Part test : tests) {
      run.over(run.tree.node(test.path()), StepState.SKIPPED, Text.of("connect.unapproved"));
    }
  }

  private boolean isOptional(Node node) {
    return run.memory.follows(RuleChange.CONNECTION_TEST_IS_APPROVED)
        && !run.dryRun.on()
        && !node.aside()
        && ConnectionTests.isOptional(node.step);
  }
}
