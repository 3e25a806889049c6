package dev.tasuki.runbook.check;

import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;

/**
 * A runbook that is run to diagnose is named: one that is chosen while the run goes on was not
 * checked with it, and is not started. Users can start it, if it is proposed to them.
 */
final class ChildrenNamed implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep placed : subject.written()) {
      if (placed.step() instanceof Step.Run run
          && TemplateText.parse(run.runbook().text()).literal().isEmpty()
          && run.mode().filter(mode -> mode == ChildMode.DIAGNOSE).isPresent()) {
        subject.warning(
            RunbookError.STEP_UNREACHABLE,
            subject.sources().place(run, "run"),
            Text.of("run.chosen"),
            Text.of("run.chosen.hint"));
      }
    }
  }
}
