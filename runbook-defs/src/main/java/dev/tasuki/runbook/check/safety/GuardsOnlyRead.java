package dev.tasuki.runbook.check.safety;

import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.StepKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** A guard changes nothing, so that it can be read again at any moment, and asserts something. */
public final class GuardsOnlyRead implements Rule {
  @Override
  public void check(Subject subject) {
    if (subject.kind() != FileKind.GUARD) {
      return;
    }
    boolean asserts = false;
    for (PlacedStep node : subject.outline().placedSteps()) {
      asserts |= node.step() instanceof Step.Assert;
      check(subject, node);
    }
    if (!asserts) {
      subject.error(
          RunbookError.GUARD_CHANGES,
          subject.sources().place(subject.definition()),
          Text.of("guard.no-assert"),
          Text.of("guard.no-assert.hint"));
    }
  }

  private static void check(Subject subject, PlacedStep node) {
    if (node.step() instanceof Step.Action action
        && (subject.lasts(action) || ConnectionTests.is(action))) {
      subject.error(
          RunbookError.GUARD_CHANGES,
          subject.sources().place(action, "action"),
          Text.of("guard.changes", action.action()),
          Text.of("guard.changes.hint"));
    }
    Optional<PlacedStep> block = Outline.block(node);
    if (block.isPresent() && !StepKind.readsOnly(node.step())) {
      Step.Block run = (Step.Block) block.get().step();
      subject.error(
          RunbookError.KEY_MISPLACED,
          subject.sources().place(run, "run"),
          Text.of("guard.block-does-more", node.step().name(), run.block()),
          Text.of("guard.block-does-more.hint"));
    }
  }
}
