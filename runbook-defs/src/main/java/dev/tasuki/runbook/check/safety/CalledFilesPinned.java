package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.script.CalledFiles;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.type.VisibleText;
import dev.tasuki.values.yaml.FilesBeside;
import java.util.List;

/**
 * Warns of a script that runs a file of the runbook's author, which can change after the approval.
 * On another machine, a relative path that is not beside the runbook is that machine's own program.
 */
public record CalledFilesPinned(FilesBeside beside) implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep placed : subject.written()) {
      if (placed.step() instanceof Step.Action step) {
        checkStep(subject, step);
      }
    }
  }

  private void checkStep(Subject subject, Step.Action step) {
    boolean local = LocalRunner.NAME.equals(step.with().get("runner"));
    List<String> files =
        WrittenScript.of(step.action(), step.with()).map(CalledFiles::of).orElse(List.of()).stream()
            .filter(file -> local || beside.read(file, new Problems()).isPresent())
            .toList();
    if (!files.isEmpty()) {
      subject.warning(
          RunbookError.FILE_UNPINNED,
          subject.sources().keyPlace(step, "with", "script"),
          Text.of("script-step.unpinned", VisibleText.of(String.join(", ", files))),
          Text.of("script-step.unpinned.hint"));
    }
  }
}
