package dev.tasuki.runbook.check.safety;

import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * Warns if a runbook that an alert starts or proposes makes changes without a premise. Approvers
 * may respond hours after the alert has resolved.
 */
public final class PremiseSaid implements Rule {
  @Override
  public void check(Subject subject) {
    Optional<Trigger> alert =
        subject.definition().triggers().stream()
            .filter(trigger -> trigger.start() != TriggerStart.DIAGNOSE)
            .filter(trigger -> trigger.schedule().isEmpty())
            .findFirst();
    boolean changes = subject.body().stream().anyMatch(placed -> changes(subject, placed.step()));
    if (subject.hasErrors()
        || alert.isEmpty()
        || !changes
        || !subject.definition().premise().isEmpty()) {
      return;
    }
    subject.warning(
        RunbookError.PREMISE_MISSING,
        subject.sources().place(alert.get()),
        Text.of("premise.missing"),
        Text.of("premise.missing.hint", "[ node-not-ready: { node: \"${params.node}\" } ]"));
  }

  private static boolean changes(Subject subject, Step step) {
    return subject.lasts(step)
        || (step instanceof Step.Run run && subject.program().childChanges(run));
  }
}
