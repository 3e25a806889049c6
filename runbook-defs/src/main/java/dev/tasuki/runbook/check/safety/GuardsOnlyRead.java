package dev.tasuki.runbook.check.safety;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.StepKind;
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
          "the guard asserts nothing, so that it lets everything pass",
          "add \"- assert: EXPR\" with a \"message\"");
    }
  }

  private static void check(Subject subject, PlacedStep node) {
    if (node.step() instanceof Step.Action action && subject.lasts(action)) {
      subject.error(
          RunbookError.GUARD_CHANGES,
          subject.sources().place(action, "action"),
          "a guard only reads, but \"%s\" changes something".formatted(action.action()),
          "move it into the runbook, before what the guard covers");
    }
    Optional<PlacedStep> block = Outline.block(node);
    if (block.isPresent() && !StepKind.readsOnly(node.step())) {
      Step.Block run = (Step.Block) block.get().step();
      subject.error(
          RunbookError.KEY_MISPLACED,
          subject.sources().place(run, "run"),
          "a guard reads and asserts, but \"%s\" of the block \"%s\" does more"
              .formatted(node.step().name(), run.block()),
          "run a block that waits for nothing, asks nobody and changes nothing");
    }
  }
}
