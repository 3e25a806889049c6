package dev.tasuki.runbook.outline;

import dev.tasuki.runbook.definition.Step;
import java.util.List;

/** The rules of "May not have run" and of scopes. */
final class VisibilityRules {
  private VisibilityRules() {}

  /**
   * What a reader sees of a step.
   *
   * @param atEnd the reader is not a step's own key but the end of its body
   */
  static StepVisibility of(PlacedStep step, PlacedStep reader, boolean atEnd) {
    List<PlacedStep> up = step.outwards();
    List<PlacedStep> readerUp = reader.outwards();
    int a = up.size();
    int b = readerUp.size();
    while (a > 0 && b > 0 && up.get(a - 1) == readerUp.get(b - 1)) {
      a--;
      b--;
    }
    // up[a - 1] and readerUp[b - 1] are where the two ways part.
    boolean inside = b == 0 && a > 0;
    if (atEnd && !inside && reader.step() instanceof Step.Block) {
      return StepVisibility.HIDDEN;
    }
    if (a == 0) {
      return b > 0 && readerUp.get(b - 1).slot().kind() != Slot.Kind.BODY
          ? crossing(readerUp, b - 1)
          : StepVisibility.LATER;
    }
    if (b == 0 && !atEnd) {
      return StepVisibility.LATER;
    }
    if (hidden(up, a) || frameBetween(readerUp, b)) {
      return StepVisibility.HIDDEN;
    }
    PlacedStep own = up.get(a - 1);
    if (b == 0) {
      return own.slot().kind() == Slot.Kind.BODY ? sure(up, a) : StepVisibility.HIDDEN;
    }
    PlacedStep other = readerUp.get(b - 1);
    if (own.slot().kind() == other.slot().kind()) {
      return sameList(up, a, own, other);
    }
    boolean afterwards = own.slot().kind() == Slot.Kind.BODY && !own.around().orElseThrow().hides();
    return afterwards ? StepVisibility.MAYBE : StepVisibility.HIDDEN;
  }

  /** The reader undoes the step, or comes {@code finally} after it. */
  private static StepVisibility crossing(List<PlacedStep> readerUp, int below) {
    return frameBetween(readerUp, below + 1) ? StepVisibility.HIDDEN : StepVisibility.MAYBE;
  }

  private static StepVisibility sameList(
      List<PlacedStep> up, int a, PlacedStep own, PlacedStep other) {
    PlacedStep around = own.around().orElseThrow();
    boolean apart = own.slot().part() != other.slot().part();
    if (apart && around.step() instanceof Step.Parallel) {
      return StepVisibility.BESIDE;
    }
    if (own.order() > other.order()) {
      return StepVisibility.LATER;
    }
    return apart ? StepVisibility.MAYBE : sure(up, a);
  }

  private static StepVisibility sure(List<PlacedStep> up, int a) {
    for (int i = 0; i < a; i++) {
      PlacedStep placed = up.get(i);
      boolean chosen = i + 1 < a && up.get(i + 1).step() instanceof Step.Choose;
      if (placed.mayNotRun() || chosen) {
        return StepVisibility.MAYBE;
      }
    }
    return StepVisibility.SURE;
  }

  /**
   * Whether a loop, block, undo or {@code finally} hides the step, below the point where its path
   * diverges from the reader's.
   */
  private static boolean hidden(List<PlacedStep> up, int a) {
    for (int i = 0; i < a - 1; i++) {
      if (up.get(i).slot().kind() != Slot.Kind.BODY || up.get(i + 1).hides()) {
        return true;
      }
    }
    return false;
  }

  /** The reader stands in the body of a block that the step is not in. */
  private static boolean frameBetween(List<PlacedStep> readerUp, int b) {
    for (int i = 0; i < b - 1; i++) {
      if (readerUp.get(i).slot().kind() == Slot.Kind.BODY
          && readerUp.get(i + 1).step() instanceof Step.Block) {
        return true;
      }
    }
    return false;
  }
}
