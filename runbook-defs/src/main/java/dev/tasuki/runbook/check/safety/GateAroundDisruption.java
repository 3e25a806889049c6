package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.outline.PlacedStep;

/** A step of {@code disruptive} or higher has a gate, its own or one around it. */
public final class GateAroundDisruption implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.outline().placedSteps()) {
      subject
          .risk(node.step())
          .filter(risk -> risk.atLeast(Risk.DISRUPTIVE) && node.gated().isEmpty())
          .ifPresent(
              risk ->
                  subject.error(
                      RunbookError.GATE_MISSING,
                      subject.sources().place(node.step(), "action"),
                      "the step \"%s\" is %s and has no gate around it"
                          .formatted(node.step().name(), risk.word()),
                      node.unwinding()
                          ? "add \"gate: TEXT\" to the step or group that this \"undo\" or \"finally\" belongs to"
                          : "add \"gate: TEXT\" to it, or to a group around it"));
    }
  }
}
