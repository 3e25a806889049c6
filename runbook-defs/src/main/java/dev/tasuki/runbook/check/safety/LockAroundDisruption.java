package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;

/** A step of {@code disruptive} or higher has a lock, its own or one around it. */
public final class LockAroundDisruption implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.outline().placedSteps()) {
      if (subject.risks(node.step(), Risk.DISRUPTIVE) && !node.isLocked()) {
        subject.error(
            RunbookError.LOCK_MISSING,
            subject.sources().place(node.step(), "action"),
            Text.of(
                "lock.missing",
                node.step().name(),
                subject.risk(node.step()).map(Risk::word).orElse("")),
            Text.of("lock.missing.hint"));
      }
    }
  }
}
