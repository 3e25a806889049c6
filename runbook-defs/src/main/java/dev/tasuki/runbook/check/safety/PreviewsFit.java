package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.PreviewLinks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;

/** A script takes its preview unchanged from the step before it, and shows it at its own gate. */
public final class PreviewsFit implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep placed : subject.written()) {
      if (PreviewLinks.hasPreview(placed.step())) {
        check(subject, placed);
      }
    }
  }

  private static void check(Subject subject, PlacedStep change) {
    var place = subject.sources().place(change.step(), "with", RunScript.PREVIEW);
    if (change.unwinding() || change.step().gate().isEmpty()) {
      subject.error(
          RunbookError.GATE_MISSING,
          place,
          Text.of("preview.needs-gate", change.step().name()),
          Text.of("preview.needs-gate.hint"));
    } else if (PreviewLinks.previewOf(change)
        .filter(it -> ((Step.Action) it.step()).keep().isEmpty())
        .isEmpty()) {
      subject.error(
          RunbookError.INPUT_INVALID,
          place,
          Text.of("preview.not-linked"),
          Text.of("preview.not-linked.hint"));
    }
  }
}
