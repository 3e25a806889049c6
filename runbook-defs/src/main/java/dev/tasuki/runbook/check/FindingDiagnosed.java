package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.aws.DiagnoseAws;
import dev.tasuki.catalogue.aws.DiagnoseDatabase;
import dev.tasuki.catalogue.aws.DiagnoseLoadBalancer;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseNodeLoad;
import dev.tasuki.runbook.definition.FinishFinding;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * A runbook that ends with {@code finding: true} has diagnosed something before. A block may rely
 * on its caller for that.
 */
final class FindingDiagnosed implements Rule {
  private static final List<String> DIAGNOSES =
      List.of(
          Diagnose.CONTRACT.name(),
          DiagnoseAws.CONTRACT.name(),
          DiagnoseLoadBalancer.CONTRACT.name(),
          DiagnoseDatabase.CONTRACT.name(),
          DiagnoseCapacity.CONTRACT.name(),
          DiagnoseNodeLoad.CONTRACT.name());

  @Override
  public void check(Subject subject) {
    if (subject.kind() != FileKind.RUNBOOK) {
      return;
    }
    for (PlacedStep placed : subject.body()) {
      if (givesFinding(placed.step())) {
        return;
      }
      if (endsWithFinding(placed.step())) {
        subject.error(
            RunbookError.KEY_MISPLACED,
            subject.sources().place(placed.step(), "finish", "finding"),
            Text.of("finding.undiagnosed"),
            Text.of("finding.undiagnosed.hint", String.join(", ", DIAGNOSES)));
      }
    }
  }

  static boolean givesFinding(Step step) {
    return step instanceof Step.Action action
        && DIAGNOSES.contains(action.action())
        && action.keep().isEmpty();
  }

  static boolean endsWithFinding(Step step) {
    return step instanceof Step.Finish finish
        && finish.finding().filter(FinishFinding.OfDiagnoses.class::isInstance).isPresent();
  }
}
