package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.StepOrder;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** Checks that every irreversible step follows a step that always records evidence. */
public final class EvidenceBeforeIrreversible implements Rule {
  @Override
  public void check(Subject subject) {
    List<PlacedStep> sealing =
        subject.body().stream().filter(EvidenceBeforeIrreversible::seals).toList();
    for (PlacedStep node : subject.outline().placedSteps()) {
      if (subject.risks(node.step(), Risk.IRREVERSIBLE)
          && sealing.stream().noneMatch(placed -> StepOrder.surelyBefore(placed, node))) {
        Optional<PlacedStep> unsure =
            sealing.stream().filter(placed -> StepOrder.follows(node, placed)).findFirst();
        subject.error(
            RunbookError.EVIDENCE_MISSING,
            subject.sources().place(node.step(), "action"),
            unsure
                .map(placed ->
                    Text.of("evidence.may-not-run", node.step().name(), placed.step().name()))
                .orElse(Text.of("evidence.missing", node.step().name())),
            Text.of("evidence.missing.hint"));
      }
    }
  }

  private static boolean seals(PlacedStep placed) {
    return placed.step() instanceof Step.Action action && action.evidence().isPresent();
  }
}
