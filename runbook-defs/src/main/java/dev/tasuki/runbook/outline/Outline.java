package dev.tasuki.runbook.outline;

import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Undo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** All steps of a definition, each at its place. */
public final class Outline {
  private final List<PlacedStep> placedSteps = new ArrayList<>();

  private Outline() {}

  public static Outline of(RunbookDefinition definition) {
    List<Step> all = definition.body().stream().flatMap(phase -> phase.steps().stream()).toList();
    Outline outline = new Outline();
    PlacedStep whole = outline.whole(all, definition.cover());
    for (Phase phase : definition.body()) {
      outline.list(whole, Slot.Kind.BODY, 0, phase.steps(), phase.name());
    }
    outline.list(whole, Slot.Kind.FINALLY, 0, definition.cover().lastly(), PhaseName.STEPS);
    return outline;
  }

  public static Outline of(GuardDefinition guard) {
    List<Step> steps = guard.steps();
    Outline outline = new Outline();
    outline.list(outline.whole(steps, Cover.NONE), Slot.Kind.BODY, 0, steps, PhaseName.STEPS);
    return outline;
  }

  private PlacedStep whole(List<Step> steps, Cover cover) {
    Step.Head head = new Step.Head("", false, Optional.empty(), Optional.empty(), OnFailure.HOLD);
    Step.Group group = new Step.Group(head, steps, cover, Optional.empty(), OnTimeout.HOLD);
    PlacedStep placed =
        new PlacedStep(group, 0, Optional.empty(), new Slot(Slot.Kind.BODY, 0), PhaseName.STEPS);
    placedSteps.add(placed);
    return placed;
  }

  private void list(
      PlacedStep around, Slot.Kind kind, int part, List<Step> steps, PhaseName phase) {
    for (Step step : steps) {
      PlacedStep placed =
          new PlacedStep(
              step, placedSteps.size(), Optional.of(around), new Slot(kind, part), phase);
      around.add(placed);
      placedSteps.add(placed);
      inside(placed, phase);
    }
  }

  private void inside(PlacedStep placed, PhaseName phase) {
    List<List<Step>> parts = placed.step().parts();
    for (int i = 0; i < parts.size(); i++) {
      list(placed, Slot.Kind.BODY, i, parts.get(i), phase);
    }
    if (placed.step() instanceof Step.Action action
        && action.undo().orElse(null) instanceof Undo.BySteps undo) {
      list(placed, Slot.Kind.UNDO, 0, undo.steps(), phase);
    }
    list(placed, Slot.Kind.FINALLY, 0, placed.step().cover().lastly(), phase);
  }

  /** The whole body, as a group without a name. */
  public PlacedStep whole() {
    return placedSteps.getFirst();
  }

  /** All steps in the order of the file, without the whole body. */
  public List<PlacedStep> placedSteps() {
    return Collections.unmodifiableList(placedSteps.subList(1, placedSteps.size()));
  }

  /** What the own keys of {@code reader} see of a step. */
  public static StepVisibility visibility(PlacedStep step, PlacedStep reader) {
    return VisibilityRules.of(step, reader, false);
  }

  /**
   * What an expression sees that is evaluated when the body of {@code around} has reached its end.
   */
  public static StepVisibility visibilityAtEnd(PlacedStep step, PlacedStep around) {
    return VisibilityRules.of(step, around, true);
  }

  /** The loops whose item the own keys of {@code reader} can name, outermost first. */
  public static List<PlacedStep> loops(PlacedStep reader) {
    List<PlacedStep> loops = new ArrayList<>();
    PlacedStep inner = reader;
    for (PlacedStep around : reader.outwards().subList(1, reader.outwards().size())) {
      if (inner.slot().kind() == Slot.Kind.BODY) {
        if (around.step() instanceof Step.Block) {
          break;
        }
        if (around.step() instanceof Step.Loop) {
          loops.addFirst(around);
        }
      }
      inner = around;
    }
    return loops;
  }

  /** The block whose parameters the own keys of {@code reader} see; empty outside of blocks. */
  public static Optional<PlacedStep> block(PlacedStep reader) {
    PlacedStep inner = reader;
    for (PlacedStep around : reader.outwards().subList(1, reader.outwards().size())) {
      if (inner.slot().kind() == Slot.Kind.BODY && around.step() instanceof Step.Block) {
        return Optional.of(around);
      }
      inner = around;
    }
    return Optional.empty();
  }

  /**
   * Whether a {@code finish}, or the time limit of a gate, may end a run before the end of its
   * body.
   */
  public boolean mayFinish() {
    return placedSteps.stream().anyMatch(placed -> placed.step() instanceof Step.Finish)
        || isTimed();
  }

  /** Whether one of its gates has {@code for}. */
  public boolean isTimed() {
    return placedSteps.stream().anyMatch(PlacedStep::isTimed);
  }
}
