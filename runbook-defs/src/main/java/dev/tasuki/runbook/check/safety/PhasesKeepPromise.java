package dev.tasuki.runbook.check.safety;

import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.Set;

/**
 * {@code preflight}, {@code decide} and {@code verify} change nothing that stays; {@code verify}
 * may tell users how it went.
 */
public final class PhasesKeepPromise implements Rule {
  private static final Set<String> TELLING =
      Set.of(
          "mail.send",
          "pager.event",
          "people.notify",
          "phone.call",
          "slack.open-channel",
          "slack.post",
          "ticket.create",
          "ticket.update");

  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.outline().placedSteps()) {
      boolean promises =
          switch (node.phase()) {
            case PREFLIGHT, DECIDE, VERIFY -> true;
            case STEPS, PROTECT, ACT -> false;
          };
      boolean tells =
          node.phase() == PhaseName.VERIFY
              && node.step() instanceof Step.Action action
              && TELLING.contains(action.action());
      if (promises && !tells && subject.lasts(node.step())) {
        subject.error(
            RunbookError.PHASE_BROKEN,
            subject.sources().place(node.step(), "action"),
            Text.of("phase.step-changes", node.step().name(), node.phase().word()),
            Text.of("phase.step-changes.hint"));
      } else if (promises
          && node.step() instanceof Step.Run run
          && subject.program().childChanges(run)) {
        subject.error(
            RunbookError.PHASE_BROKEN,
            subject.sources().place(run, "run"),
            Text.of("phase.runbook-changes", run.runbook().text(), node.phase().word()),
            Text.of("phase.runbook-changes.hint"));
      }
    }
  }
}
