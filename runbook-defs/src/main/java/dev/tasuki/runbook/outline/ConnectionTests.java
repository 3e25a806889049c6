package dev.tasuki.runbook.outline;

import dev.tasuki.catalogue.kubernetes.traffic.TestConnection;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Steps that test a connection from a running pod. A test changes nothing about how the pod works,
 * so it may stand in any phase. But its container stays in the pod, so it gets a gate if the
 * runbook gives it none.
 */
public final class ConnectionTests {
  private ConnectionTests() {}

  public static boolean is(Step step) {
    return step instanceof Step.Action action && action.action().equals(TestConnection.NAME);
  }

  /** Whether it is a test that the run can go on without. */
  public static boolean isOptional(Step step) {
    return is(step) && step.head().onFailure() == OnFailure.CONTINUE;
  }

  /** The gate that a step has, as written or as added for a test. */
  public static Optional<Gate> gateOf(PlacedStep placed) {
    return placed.step().gate().or(() -> addedGate(placed));
  }

  /** Finds the cover of each step of this definition, including a gate that is added for a test. */
  public static Function<Step, Cover> covers(RunbookDefinition definition) {
    // Equal steps may stand both inside and outside of a written gate.
    IdentityHashMap<Step, Cover> covers = new IdentityHashMap<>();
    for (PlacedStep placed : Outline.of(definition).placedSteps()) {
      Cover written = placed.step().cover();
      covers.put(
          placed.step(),
          new Cover(
              gateOf(placed),
              written.guards(),
              written.locks(),
              written.target(),
              written.lastly(),
              written.everywhere()));
    }
    return step -> covers.getOrDefault(step, step.cover());
  }

  /** The innermost step at or around this one that has a written or an added gate. */
  public static Optional<PlacedStep> gated(PlacedStep placed) {
    return placed.outwards().stream().filter(around -> gateOf(around).isPresent()).findFirst();
  }

  /**
   * The gate of a test that no written gate covers. A test in an undo or a {@code finally} is
   * approved with the step that it belongs to. A denial does not undo the fix that was to be
   * tested.
   */
  public static Optional<Gate> addedGate(PlacedStep placed) {
    Step step = placed.step();
    boolean tests =
        is(step)
            || placed.inside().stream()
                .filter(inside -> inside.slot().kind() != Slot.Kind.BODY)
                .anyMatch(ConnectionTests::hasTest);
    if (!tests || placed.unwinding() || placed.around().isEmpty() || placed.gated().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new Gate(
            step.head().title().orElseGet(() -> new Template(step.name())),
            List.of(),
            Optional.empty(),
            isOptional(step) ? OnDenied.CONTINUE : OnDenied.HOLD));
  }

  private static boolean hasTest(PlacedStep placed) {
    return is(placed.step()) || placed.inside().stream().anyMatch(ConnectionTests::hasTest);
  }
}
