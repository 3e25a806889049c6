package dev.tasuki.runbook.check.safety;

import dev.tasuki.catalogue.ComparedUndos;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.StepOrder;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.TimeLimit;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.outline.EarlyInputs;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A gate with {@code for} can undo all that it covers, and the end of its time interrupts no other
 * change. A run has one such gate, so that users extend or end the run's change as a whole.
 */
public final class WayBackKnown implements Rule {
  @Override
  public void check(Subject subject) {
    List<PlacedStep> timed = subject.body().stream().filter(PlacedStep::isTimed).toList();
    if (timed.isEmpty()) {
      return;
    }
    PlacedStep gate = timed.getFirst();
    timed.stream()
        .skip(1)
        .forEach(it ->
            misplaced(
                subject,
                it,
                Text.of("timed.second", gate.step().name()),
                Text.of("timed.second.hint")));
    if (gate.outwards().stream().skip(1).anyMatch(WayBackKnown::branches)) {
      misplaced(
          subject,
          gate,
          Text.of("timed.in-branch", gate.step().name()),
          Text.of("timed.in-branch.hint"));
    }
    checkBound(subject, gate);
    List<PlacedStep> inside = subject.body().stream().filter(it -> it.within(gate)).toList();
    inside.forEach(it -> checkInside(subject, gate, it));
    if (inside.stream()
        .noneMatch(it -> hasUndo(subject, it.step()) || lacksUndo(subject, it.step()))) {
      misplaced(
          subject,
          gate,
          Text.of("timed.nothing-to-undo", gate.step().name()),
          Text.of("timed.nothing-to-undo.hint"));
    }
    subject.body().stream()
        .filter(it -> !it.within(gate) && StepOrder.follows(it, gate))
        .filter(it -> changesSystem(subject, it.step()) || awaitsChild(it.step()))
        .findFirst()
        .ifPresent(it ->
            misplaced(
                subject,
                gate,
                Text.of("timed.change-follows", it.step().name()),
                Text.of("timed.change-follows.hint")));
  }

  private static void checkInside(Subject subject, PlacedStep gate, PlacedStep node) {
    if (node != gate && node.step().gate().isPresent() && !node.isTimed()) {
      misplaced(
          subject,
          gate,
          Text.of("timed.inner-gate", node.step().name()),
          Text.of("timed.inner-gate.hint"));
    }
    if (gate.step().gate().flatMap(Gate::limit).flatMap(TimeLimit::unchecked).isEmpty()) {
      uncompared(subject, node)
          .forEach(name ->
              misplaced(
                  subject,
                  gate,
                  Text.of("timed.uncompared", name),
                  Text.of("timed.uncompared.hint")));
    }
    if (lacksUndo(subject, node.step())) {
      subject.error(
          RunbookError.UNDO_MISSING,
          subject.sources().keyPlace(gate.step(), "gate"),
          Text.of("timed.no-undo", node.step().name()),
          Text.of("timed.no-undo.hint"));
    }
  }

  /** The names of the steps in a change's undo that could overwrite an edit without noticing. */
  private static List<String> uncompared(Subject subject, PlacedStep change) {
    if (change.step() instanceof Step.Action action
        && action.undo().isEmpty()
        && subject.facts(action).map(ContractFacts::inverse).orElse(null)
            instanceof Inverse.ByAction inverse) {
      SortedMap<String, Object> with = inverse.inputs(action.with());
      boolean compared =
          !Bookkeeping.changesSystem(inverse.action())
              || subject.catalogue().find(inverse.action()).stream()
                  .allMatch(it ->
                      !(it.choose(with) instanceof ContractFacts facts)
                          || ComparedUndos.covers(facts, with));
      return compared ? List.of() : List.of(action.name() + "/undo");
    }
    return subject.outline().placedSteps().stream()
        .filter(it -> change.inside(Slot.Kind.UNDO).stream().anyMatch(it::within))
        .filter(it -> it.step() instanceof Step.Run || changesSystem(subject, it.step()))
        .filter(it -> !isCompared(subject, it))
        .map(it -> it.step().name())
        .toList();
  }

  private static boolean isCompared(Subject subject, PlacedStep undo) {
    return undo.step() instanceof Step.Action action
        && EarlyInputs.areKnown(undo)
        && subject.facts(action).stream().allMatch(it -> ComparedUndos.covers(it, action.with()));
  }

  private static void checkBound(Subject subject, PlacedStep gate) {
    TimeLimit limit = gate.step().gate().flatMap(Gate::limit).orElseThrow();
    Optional<Duration> length = DurationText.parse(limit.length().text());
    Optional<Duration> bound = limit.upTo().flatMap(it -> DurationText.parse(it.text()));
    if (length.isPresent() && bound.isPresent() && bound.get().compareTo(length.get()) < 0) {
      subject.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          subject.sources().place(gate.step(), "gate", "up-to"),
          Text.of(
              "timed.beyond-bound",
              DurationText.write(length.get()),
              DurationText.write(bound.get())));
    }
  }

  private static boolean changesSystem(Subject subject, Step step) {
    return step instanceof Step.Action action
        && subject.lasts(step)
        && Bookkeeping.changesSystem(action.action());
  }

  private static boolean branches(PlacedStep around) {
    return around.step() instanceof Step.Loop || around.step() instanceof Step.Parallel;
  }

  private static boolean awaitsChild(Step step) {
    return step instanceof Step.Run run
        && run.await()
        && !run.mode().equals(Optional.of(ChildMode.PROPOSE));
  }

  private static boolean hasUndo(Subject subject, Step step) {
    return step instanceof Step.Action action
        && action
            .undo()
            .map(Undo.BySteps.class::isInstance)
            .orElseGet(() ->
                subject
                    .facts(action)
                    .filter(it -> it.inverse() instanceof Inverse.ByAction)
                    .isPresent());
  }

  /** A child run cannot be undone. {@link UndoKnown} reports a change that says nothing. */
  private static boolean lacksUndo(Subject subject, Step step) {
    return awaitsChild(step)
        || (step instanceof Step.Run run
            && run.mode().orElse(ChildMode.EXECUTE) == ChildMode.EXECUTE)
        || (step instanceof Step.Action action
            && changesSystem(subject, step)
            && action.undo().filter(Undo.None.class::isInstance).isPresent());
  }

  private static void misplaced(Subject subject, PlacedStep gate, Text message, Text hint) {
    subject.error(
        RunbookError.KEY_MISPLACED, subject.sources().keyPlace(gate.step(), "gate"), message, hint);
  }
}
