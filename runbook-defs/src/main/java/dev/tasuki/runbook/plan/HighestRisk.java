package dev.tasuki.runbook.plan;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import java.util.Comparator;
import java.util.stream.Stream;

/** How much a runbook may change at most. */
public final class HighestRisk {
  private HighestRisk() {}

  /** Of its own steps and those of the runbooks that it runs; looking is the least. */
  public static Risk of(PinnedRunbook runbook) {
    return Stream.concat(Stream.of(runbook.definition()), runbook.runbooks().values().stream())
        .flatMap(definition -> risks(runbook, definition))
        .max(Comparator.naturalOrder())
        .orElse(Risk.READ);
  }

  private static Stream<Risk> risks(PinnedRunbook runbook, RunbookDefinition definition) {
    return Outline.of(definition).placedSteps().stream()
        .flatMap(placed ->
            placed.step() instanceof Step.Action action
                ? Stream.of(
                    PlannedSteps.risk(action, runbook.facts(action.action(), action.with())))
                : Stream.empty());
  }
}
