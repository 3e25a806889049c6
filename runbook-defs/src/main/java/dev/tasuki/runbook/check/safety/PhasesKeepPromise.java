package dev.tasuki.runbook.check.safety;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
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
            "the step \"%s\" changes something in \"%s\", which promises not to"
                .formatted(node.step().name(), node.phase().word()),
            "move it to \"protect\" or \"act\"");
      } else if (promises
          && node.step() instanceof Step.Run run
          && subject.program().childChanges(run)) {
        subject.error(
            RunbookError.PHASE_BROKEN,
            subject.sources().place(run, "run"),
            "the runbook \"%s\" changes something, and \"%s\" promises not to"
                .formatted(run.runbook().text(), node.phase().word()),
            "move it to \"protect\" or \"act\", or run it with \"mode: diagnose\"");
      }
    }
  }
}
