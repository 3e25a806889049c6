package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;

/** Tells the steps that change a system from reads, messages, tickets and the like. */
public final class SystemChanges {
  private SystemChanges() {}

  /** Whether the step itself does. Any child run that executes may. */
  public static boolean includes(Run run, Step step) {
    return step instanceof Step.Action action
        ? run.runbook.facts(action.action(), action.with()).risk().lasts()
            && Bookkeeping.changesSystem(action.action())
        : step instanceof Step.Run child
            && child.mode().orElse(ChildMode.EXECUTE) == ChildMode.EXECUTE;
  }

  /** Whether a step in the body of this one does, also in a child runbook. */
  public static boolean inside(Run run, PlacedStep placed) {
    return placed.inside(Slot.Kind.BODY).stream().anyMatch(it -> reaches(run, it));
  }

  private static boolean reaches(Run run, PlacedStep placed) {
    if (!includes(run, placed.step())) {
      return placed.inside().stream().anyMatch(it -> reaches(run, it));
    }
    RunbookDefinition child =
        placed.step() instanceof Step.Run call
            ? run.runbook.runbooks().get(call.runbook().text())
            : null;
    return child == null || reaches(run, Outline.of(child).whole());
  }
}
