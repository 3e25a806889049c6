package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.List;

/** Guards and locks cover something: a warning where nothing inside would ever make them work. */
public final class CoversUsed implements Rule {
  @Override
  public void check(Subject subject) {
    if (subject.hasErrors()) {
      return;
    }
    PlacedStep whole = subject.outline().whole();
    check(subject, whole, subject.definition(), subject.definition().cover());
    for (PlacedStep node : subject.written()) {
      check(subject, node, node.step(), node.step().cover());
    }
  }

  private static void check(Subject subject, PlacedStep around, Object part, Cover cover) {
    if (cover.guards().isEmpty() && cover.allLocks().isEmpty()) {
      return;
    }
    List<PlacedStep> inside =
        subject.outline().placedSteps().stream().filter(placed -> placed.within(around)).toList();
    boolean childs = inside.stream().anyMatch(placed -> placed.step() instanceof Step.Run);
    if (!cover.guards().isEmpty() && around.unwinding()) {
      subject.warning(
          RunbookError.UNUSED,
          subject.sources().keyPlace(part, "guards"),
          Text.of("guards.in-undo"),
          Text.of("guards.in-undo.hint"));
    } else if (!cover.guards().isEmpty()
        && !childs
        && inside.stream().noneMatch(placed -> subject.risks(placed.step(), Risk.DISRUPTIVE))) {
      subject.warning(
          RunbookError.UNUSED,
          subject.sources().keyPlace(part, "guards"),
          Text.of("guards.nothing-guarded"),
          Text.of("guards.nothing-guarded.hint"));
    }
    if (!cover.allLocks().isEmpty()
        && !childs
        && inside.stream().noneMatch(placed -> subject.changes(placed.step()))) {
      subject.warning(
          RunbookError.UNUSED,
          subject.sources().keyPlace(part, "lock"),
          Text.of("lock.never-taken"),
          Text.of("lock.never-taken.hint"));
    }
  }
}
