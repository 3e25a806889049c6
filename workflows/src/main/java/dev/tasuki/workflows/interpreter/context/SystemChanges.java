package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runbook.pinned.PinnedRunbook;

/** Tells the steps that change a system from reads, messages, tickets and the like. */
public final class SystemChanges {
  private SystemChanges() {}

  /** Whether the step itself does. Any child run that executes may. */
  public static boolean includes(PinnedRunbook runbook, Step step) {
    return step instanceof Step.Action action
        ? runbook.facts(action.action(), action.with()).risk().lasts()
            && Bookkeeping.changesSystem(action.action())
        : step instanceof Step.Run child
            && child.mode().orElse(ChildMode.EXECUTE) == ChildMode.EXECUTE;
  }

  /** Whether a step in the body of this one does, also in a child runbook. */
  public static boolean inside(PinnedRunbook runbook, PlacedStep placed) {
    return placed.inside(Slot.Kind.BODY).stream().anyMatch(it -> reaches(runbook, it));
  }

  private static boolean reaches(PinnedRunbook runbook, PlacedStep placed) {
    if (!includes(runbook, placed.step())) {
      return placed.inside().stream().anyMatch(it -> reaches(runbook, it));
    }
    RunbookDefinition child =
        placed.step() instanceof Step.Run call
            ? runbook.runbooks().get(call.runbook().text())
            : null;
    return child == null || reaches(runbook, Outline.of(child).whole());
  }
}
