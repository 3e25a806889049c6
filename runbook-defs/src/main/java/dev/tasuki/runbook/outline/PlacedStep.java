package dev.tasuki.runbook.outline;

import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A step at its place. Equal only to itself. */
public final class PlacedStep {
  private final Step step;
  private final int order;
  private final Optional<PlacedStep> around;
  private final Slot slot;
  private final PhaseName phase;
  private final List<PlacedStep> inside = new ArrayList<>();

  PlacedStep(Step step, int order, Optional<PlacedStep> around, Slot slot, PhaseName phase) {
    this.step = step;
    this.order = order;
    this.around = around;
    this.slot = slot;
    this.phase = phase;
  }

  void add(PlacedStep placed) {
    inside.add(placed);
  }

  public Step step() {
    return step;
  }

  /** Position in the order of the file, from 0, which is the whole body. */
  public int order() {
    return order;
  }

  /** The step around it; of a step in an {@code undo} or {@code finally} the one that has it. */
  public Optional<PlacedStep> around() {
    return around;
  }

  public Slot slot() {
    return slot;
  }

  public PhaseName phase() {
    return phase;
  }

  /** All steps that stand directly in it, in the order of the file. */
  public List<PlacedStep> inside() {
    return Collections.unmodifiableList(inside);
  }

  /** Those of one of its lists. */
  public List<PlacedStep> inside(Slot.Kind kind) {
    return inside.stream().filter(placed -> placed.slot.kind() == kind).toList();
  }

  /** Whether this is the other, or stands somewhere in it. */
  public boolean within(PlacedStep other) {
    return this == other || around.map(placed -> placed.within(other)).orElse(false);
  }

  /** Whether it is, or stands in, an {@code undo} or {@code finally}. */
  public boolean unwinding() {
    return slot.kind() != Slot.Kind.BODY || around.map(PlacedStep::unwinding).orElse(false);
  }

  /** Itself if it has a gate, or the innermost around it that has one. */
  public Optional<PlacedStep> gated() {
    return step.gate().isPresent() ? Optional.of(this) : around.flatMap(PlacedStep::gated);
  }

  /** Whether it has a gate with {@code for}. */
  public boolean isTimed() {
    return step.gate().flatMap(Gate::limit).isPresent();
  }

  /** This one and all around it, innermost first. */
  public List<PlacedStep> outwards() {
    List<PlacedStep> all = new ArrayList<>();
    Optional<PlacedStep> at = Optional.of(this);
    while (at.isPresent()) {
      all.add(at.get());
      at = at.get().around;
    }
    return all;
  }

  /** Whether the run may go on without its having run to its end. */
  public boolean mayNotRun() {
    Step.Head head = step.head();
    return head.when().isPresent()
        || PreviewLinks.hasPreview(step)
        || head.onFailure() == OnFailure.CONTINUE
        || step.gate().filter(gate -> gate.onDenied() == OnDenied.CONTINUE).isPresent()
        || (step instanceof Step.Composite group && group.onTimeout() == OnTimeout.CONTINUE);
  }

  /** Whether names declared in the step's body are invisible outside it. */
  public boolean hides() {
    return step instanceof Step.Loop || step instanceof Step.Block;
  }

  @Override
  public String toString() {
    return "PlacedStep[" + step.name() + "]";
  }

  /** Whether it, or anything around it, has a lock. */
  public boolean isLocked() {
    return outwards().stream().anyMatch(placed -> !placed.step().cover().allLocks().isEmpty());
  }
}
