package dev.tasuki.protocol.plan;

import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import java.util.ArrayList;
import java.util.List;

/** Finds what a runbook and its child runs can change without an approval. */
public final class UnapprovedChanges {
  private UnapprovedChanges() {}

  /**
   * The steps that make such changes, in the order of their files. Undo steps are not listed.
   *
   * @param containedFirst the actions of {@code policy.contain-first}
   */
  public static List<Step.Action> of(PinnedRunbook runbook, List<String> containedFirst) {
    List<Step.Action> found = new ArrayList<>();
    List<RunbookDefinition> reached = new ArrayList<>(List.of(runbook.definition()));
    for (int i = 0; i < reached.size(); i++) {
      for (PlacedStep placed : Outline.of(reached.get(i)).placedSteps()) {
        if (placed.step() instanceof Step.Run child) {
          reached.addAll(
              executedBy(child, runbook).stream().filter(one -> !reached.contains(one)).toList());
        } else if (placed.step() instanceof Step.Action action
            && runbook.facts(action.action(), action.with()).risk().changes()
            && placed.outwards().stream()
                .noneMatch(around -> around.slot().kind() == Slot.Kind.UNDO)
            && (ConnectionTests.gated(placed).isEmpty()
                || containedFirst.contains(action.action()))) {
          found.add(action);
        }
      }
    }
    return found;
  }

  /** A step that computes the id of its child may run any of the pinned ones. */
  private static List<RunbookDefinition> executedBy(Step.Run step, PinnedRunbook runbook) {
    if (step.mode().orElse(ChildMode.EXECUTE) != ChildMode.EXECUTE) {
      return List.of();
    }
    RunbookDefinition named = runbook.runbooks().get(step.runbook().text());
    return named == null ? List.copyOf(runbook.runbooks().values()) : List.of(named);
  }
}
