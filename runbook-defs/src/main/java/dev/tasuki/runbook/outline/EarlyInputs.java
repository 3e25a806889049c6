package dev.tasuki.runbook.outline;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Reference;
import java.util.List;

/** Finds out whether the call of an undo step is known as soon as its change has been made. */
public final class EarlyInputs {
  private EarlyInputs() {}

  /**
   * That holds for an action that stands in nothing but groups, names no target of its own, and
   * reads no other step of the undo.
   */
  public static boolean areKnown(PlacedStep undo) {
    List<PlacedStep> around = undo.outwards().stream().filter(PlacedStep::unwinding).toList();
    return undo.step() instanceof Step.Action
        && around.stream().skip(1).allMatch(it -> it.step() instanceof Step.Group)
        && around.stream().allMatch(it -> it.step().cover().target().isEmpty())
        && around.getLast().around().orElseThrow().inside(Slot.Kind.UNDO).stream()
            .noneMatch(other -> reads(undo, other));
  }

  private static boolean reads(PlacedStep undo, PlacedStep other) {
    return (other != undo
            && StepReads.of(undo.step()).contains(new Reference("steps", other.step().name())))
        || other.inside().stream().anyMatch(inner -> reads(undo, inner));
  }
}
