package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;

/** Every change says how it is undone, or why it cannot be; inside an undo none is needed. */
public final class UndoKnown implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.written()) {
      if (node.step() instanceof Step.Action action) {
        subject.facts(action).ifPresent(known -> check(subject, node, action, known));
      }
    }
  }

  private static void check(
      Subject subject, PlacedStep node, Step.Action action, ContractFacts contract) {
    if (action.undo().isPresent()) {
      if (!contract.risk().changes()) {
        subject.error(
            RunbookError.KEY_MISPLACED,
            subject.sources().keyPlace(action, "undo"),
            Text.of("undo.of-read", action.action()),
            Text.of("undo.of-read.hint"));
      } else if (node.unwinding()) {
        subject.error(
            RunbookError.KEY_MISPLACED,
            subject.sources().keyPlace(action, "undo"),
            Text.of("undo.nested"),
            Text.of("hint.remove-it"));
      } else if (action.undo().get() instanceof Undo.BySteps own && own.steps().isEmpty()) {
        subject.error(
            RunbookError.UNDO_MISSING,
            subject.sources().place(action, "undo"),
            Text.of("undo.empty"),
            Text.of("undo.empty.hint"));
      }
      return;
    }
    if (contract.risk().changes()
        && !node.unwinding()
        && contract.inverse() instanceof Inverse.Unknown) {
      subject.error(
          RunbookError.UNDO_MISSING,
          subject.sources().place(action, "action"),
          Text.of("undo.missing", action.name()),
          Text.of("undo.missing.hint"));
    }
  }
}
