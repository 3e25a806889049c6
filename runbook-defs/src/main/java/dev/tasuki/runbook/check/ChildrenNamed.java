package dev.tasuki.runbook.check;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.PlacedStep;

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
            "a runbook that is chosen during the run is only proposed to responders, unless another step names it",
            "write \"mode: propose\", so that a responder starts it, or name the runbook by its id");
      }
    }
  }
}
