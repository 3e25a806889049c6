package dev.tasuki.runbook.check;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import java.util.List;
import java.util.Optional;

/**
 * The execution order of steps, across blocks and loops. For the visibility of names, see {@link
 * dev.tasuki.runbook.outline.Outline}.
 */
public final class StepOrder {
  /** The sibling steps at which the paths to two steps diverge. */
  private record Parting(PlacedStep first, PlacedStep second) {}

  private StepOrder() {}

  private static Optional<Parting> parting(PlacedStep one, PlacedStep other) {
    List<PlacedStep> up = one.outwards();
    List<PlacedStep> otherUp = other.outwards();
    int a = up.size();
    int b = otherUp.size();
    while (a > 0 && b > 0 && up.get(a - 1) == otherUp.get(b - 1)) {
      a--;
      b--;
    }
    return a == 0 || b == 0
        ? Optional.empty()
        : Optional.of(new Parting(up.get(a - 1), otherUp.get(b - 1)));
  }

  /** Whether the one comes after the other in some run, if both run at all. */
  public static boolean follows(PlacedStep later, PlacedStep earlier) {
    return parting(earlier, later)
        .filter(parting -> parting.first().slot().equals(parting.second().slot()))
        .filter(parting -> parting.first().order() < parting.second().order())
        .isPresent();
  }

  /** Whether the one has run to its end wherever the other begins. */
  public static boolean surelyBefore(PlacedStep earlier, PlacedStep later) {
    Optional<Parting> parting = parting(earlier, later);
    if (!follows(later, earlier) || parting.isEmpty()) {
      return false;
    }
    PlacedStep at = earlier;
    while (true) {
      if (at.mayNotRun() || at.slot().kind() != Slot.Kind.BODY) {
        return false;
      }
      if (at == parting.get().first()) {
        return true;
      }
      at = at.around().orElseThrow();
      if (at.step() instanceof Step.Choose || at.step() instanceof Step.Loop) {
        return false;
      }
    }
  }
}
