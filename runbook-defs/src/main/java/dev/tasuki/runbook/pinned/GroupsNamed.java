package dev.tasuki.runbook.pinned;

import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.outline.AskedApprovers;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import java.util.SortedSet;
import java.util.TreeSet;

/** Every group that a runbook, or one that it runs, names. */
public final class GroupsNamed {
  private GroupsNamed() {}

  public static SortedSet<String> in(PinnedRunbook runbook) {
    SortedSet<String> groups = new TreeSet<>();
    add(runbook.definition(), groups);
    runbook.runbooks().values().forEach(child -> add(child, groups));
    groups.remove("");
    return groups;
  }

  private static void add(RunbookDefinition definition, SortedSet<String> groups) {
    groups.add(definition.owner());
    for (PlacedStep placed : Outline.of(definition).placedSteps()) {
      placed.step().gate().ifPresent(gate -> groups.addAll(gate.approvers()));
      groups.addAll(AskedApprovers.by(placed.step()));
    }
  }
}
