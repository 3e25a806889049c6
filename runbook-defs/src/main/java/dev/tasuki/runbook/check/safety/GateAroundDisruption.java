package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;

/** A step of {@code disruptive} or higher has a gate, its own or one around it. */
public final class GateAroundDisruption implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.outline().placedSteps()) {
      subject
          .risk(node.step())
          .filter(risk -> risk.atLeast(Risk.DISRUPTIVE) && node.gated().isEmpty())
          .ifPresent(risk ->
              subject.error(
                  RunbookError.GATE_MISSING,
                  subject.sources().place(node.step(), "action"),
                  Text.of("gate.missing", node.step().name(), risk.word()),
                  node.unwinding()
                      ? Text.of("gate.missing-in-undo.hint")
                      : Text.of("gate.missing.hint")));
    }
  }
}
