package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.script.CalledFiles;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Refuses a script that calls a file which no approval can bind, unless its author says why. */
public final class CalledFilesBound implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep placed : subject.written()) {
      if (placed.step() instanceof Step.Action step
          && !step.with().containsKey(RunScript.UNBOUND)
          && (placed.gated().isPresent() || step.action().equals(RunScript.NAME))) {
        calledBy(placed).ifPresent(called -> checkStep(subject, placed, called));
      }
    }
  }

  private static void checkStep(Subject subject, PlacedStep placed, CalledFiles called) {
    List<String> files = new ArrayList<>(called.unbindable());
    if (!called.paths().isEmpty()) {
      subject.outline().placedSteps().stream()
          .filter(other -> mayPrecede(other, placed))
          .flatMap(other -> calledBy(other).stream())
          .forEach(earlier -> files.addAll(called.replacedBy(earlier)));
    }
    if (!files.isEmpty()) {
      subject.error(
          RunbookError.FILE_UNPINNED,
          subject.sources().keyPlace(placed.step(), "with", "script"),
          Text.of(
              "bound.unbindable", VisibleText.of(String.join(", ", new LinkedHashSet<>(files)))),
          Text.of("bound.unbindable.hint"));
    }
  }

  /** Whether the other step runs on the same runner, between the approval and this step. */
  private static boolean mayPrecede(PlacedStep other, PlacedStep placed) {
    boolean before =
        other.unwinding() == placed.unwinding()
            ? other.order() < placed.order()
            : placed.unwinding();
    return before
        && other.gated().equals(placed.gated())
        && other.step() instanceof Step.Action action
        && Objects.equals(
            action.with().get("runner"), ((Step.Action) placed.step()).with().get("runner"));
  }

  /** A cleanup is approved before the results of steps are known, and cannot ask again. */
  private static Optional<CalledFiles> calledBy(PlacedStep placed) {
    return placed.step() instanceof Step.Action step
        ? WrittenScript.calledFiles(
            step.action(),
            step.with(),
            template -> !placed.unwinding() || !template.contains("steps."))
        : Optional.empty();
  }
}
