package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;

/** Checks that {@code risk} only raises the catalogue's risk level. */
public final class RiskOnlyRaised implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.written()) {
      if (node.step() instanceof Step.Action action && action.risk().isPresent()) {
        subject.facts(action).ifPresent(f -> check(subject, action, action.risk().get(), f.risk()));
      }
    }
  }

  private static void check(Subject subject, Step.Action action, Risk written, Risk known) {
    if (written == known) {
      subject.warning(
          RunbookError.UNUSED,
          subject.sources().keyPlace(action, "risk"),
          Text.of("risk.same", action.action()),
          Text.of("hint.remove-it"));
    } else if (known.atLeast(written)) {
      subject.error(
          RunbookError.RISK_LOWERED,
          subject.sources().place(action, "risk"),
          Text.of("risk.lower", written.word(), action.action(), known.word()),
          Text.of("risk.lower.hint"));
    }
  }
}
