package dev.tasuki.runbook.library;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.plan.HighestRisk;
import java.util.List;

/** Tells the runbooks that change a system from those that do not. */
final class Fixes {
  private Fixes() {}

  /**
   * False for one that only reads or analyses, and for one that only tracks a temporary measure.
   */
  static boolean is(CheckedRunbook runbook) {
    return !List.of(Risk.READ, Risk.TEMPORARY).contains(HighestRisk.of(runbook.pin()))
        && !onlyTracks(runbook);
  }

  /** It asks for no approval itself. A runbook that it starts to end the measure is a fix. */
  private static boolean onlyTracks(CheckedRunbook runbook) {
    return runbook.definition().id().endsWith("-track")
        && Outline.of(runbook.definition()).placedSteps().stream()
            .allMatch(placed -> placed.step().cover().gate().isEmpty());
  }
}
