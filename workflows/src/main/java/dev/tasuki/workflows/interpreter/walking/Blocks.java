package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.context.Frame;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import java.util.SortedMap;

/** Evaluates a block's parameters on entry, and its outputs on exit. */
final class Blocks {
  private final Run run;

  Blocks(Run run) {
    this.run = run;
  }

  void enter(Node node, Step.Block block) {
    try {
      run.step(node)
          .inputs
          .bind(run.scope.given(block.parameters(), block.with(), run.scope.of(node)));
      run.step(node).inputs.markAltered(run.altered.of(node, block.with()));
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }

  /** Evaluates the outputs. If that fails, fails the step and returns false. */
  boolean leave(Node node, Step.Block block) {
    try {
      Frame inside = node.children.isEmpty() ? Frame.block(node) : node.children.getFirst().frame;
      SortedMap<String, Object> outputs =
          StepBindings.evaluate(block.outputs(), run.scope.atEnd(node, inside));
      outputs.put("outcome", "done");
      run.step(node).result.keep(Kept.write(outputs));
      run.step(node).result.markAltered(run.altered.atEnd(node, inside, block.outputs()));
      return true;
    } catch (RunbookException e) {
      run.ends.fail(node, e);
      return false;
    }
  }
}
