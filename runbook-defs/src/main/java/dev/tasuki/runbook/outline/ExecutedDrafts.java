package dev.tasuki.runbook.outline;

import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds an unreviewed draft among a runbook and the child runbooks that it executes. */
public final class ExecutedDrafts {
  private final Map<String, RunbookDefinition> children;
  private final Set<String> visited = new HashSet<>();

  private ExecutedDrafts(Map<String, RunbookDefinition> children) {
    this.children = children;
  }

  /** The id of the first one. A child that is only diagnosed or proposed does not count. */
  public static Optional<String> first(
      RunbookDefinition runbook, Map<String, RunbookDefinition> children) {
    return new ExecutedDrafts(children).in(runbook);
  }

  private Optional<String> in(RunbookDefinition runbook) {
    if (runbook.draft().isPresent()) {
      return Optional.of(runbook.id());
    }
    for (PlacedStep placed : Outline.of(runbook).placedSteps()) {
      if (placed.step() instanceof Step.Run run
          && run.mode().orElse(ChildMode.EXECUTE) == ChildMode.EXECUTE
          && visited.add(run.runbook().text())) {
        Optional<String> draft =
            Optional.ofNullable(children.get(run.runbook().text())).flatMap(this::in);
        if (draft.isPresent()) {
          return draft;
        }
      }
    }
    return Optional.empty();
  }
}
