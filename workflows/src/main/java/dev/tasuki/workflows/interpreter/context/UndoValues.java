package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.Keeping;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.input.FilledAnswer;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runbook.outline.StepReads;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.Kept;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Remembers the outputs of a change that its undo takes as inputs. They are unknown if the change
 * gave no answer or Tasuki has altered them. An answer that lacks an optional field is known.
 */
public final class UndoValues {
  private final Run run;

  UndoValues(Run run) {
    this.run = run;
  }

  /** The names of the outputs that the step's undo takes. */
  List<String> outputs(Node change) {
    return change.undo.stream()
        .filter(undo -> undo.role == Node.Role.INVERSE)
        .flatMap(undo -> run.tree.inverse(undo).fromOutput().values().stream())
        .toList();
  }

  /** Takes the values from the answer of a change or of its probe. */
  public void answered(Node change, ActionAnswer answer) {
    if (outputs(change).isEmpty()
        || (answer.kept() && !answer.output().containsKey(Keeping.FOR_UNDO))) {
      return;
    }
    Alterations altered =
        answer.kept() ? answer.alterations().part(Keeping.FOR_UNDO) : answer.alterations();
    if (run.memory.follows(RuleChange.ALTERED_VALUES_ARE_REFUSED)
        && outputs(change).stream().anyMatch(name -> !altered.part(name).none())) {
      return;
    }
    FilledAnswer types = FilledAnswer.whole(run.facts(change).output());
    remember(
        change,
        answer.kept()
            ? StepBindings.byName(answer.output().get(Keeping.FOR_UNDO))
            : answer.output(),
        outputs(change).stream()
            .filter(name -> !(types.type(name) instanceof ValueType.Maybe))
            .toList());
  }

  /** Takes the values from an output that a responder has entered, if it has all of them. */
  public void entered(Node change, SortedMap<String, Object> output) {
    if (outputs(change).stream()
        .allMatch(name -> run.step(change).result.altered().part(name).none())) {
      remember(change, output, outputs(change));
    }
  }

  private void remember(Node change, SortedMap<String, Object> output, List<String> required) {
    List<String> names = outputs(change);
    if (!names.isEmpty() && output.keySet().containsAll(required)) {
      SortedMap<String, Object> values = new TreeMap<>(output);
      values.keySet().retainAll(names);
      run.step(change).tries.keepForUndo(Optional.of(values));
    }
  }

  /** The inputs of an undo for which a responder has to be asked. */
  public List<String> unknown(Node undo) {
    return undo.role == Node.Role.INVERSE && changeOf(undo).tries.forUndo().isEmpty()
        ? List.copyOf(run.tree.inverse(undo).fromOutput().keySet())
        : List.of();
  }

  /** Takes a responder's values for the {@link #unknown} inputs. */
  public void supplied(Node undo, SortedMap<String, Object> inputs) {
    SortedMap<String, Object> values = new TreeMap<>();
    run.tree
        .inverse(undo)
        .fromOutput()
        .forEach((input, output) -> values.compute(output, (_, _) -> inputs.get(input)));
    changeOf(undo).tries.keepForUndo(Optional.of(values));
  }

  /** The inputs of an inverse, without the {@link #unknown} ones. */
  public SortedMap<String, Object> inputs(Node undo) {
    StepMemory change = changeOf(undo);
    return run.tree
        .inverse(undo)
        .inputs(change.inputs.values(), change.tries.forUndo().orElseGet(TreeMap::new));
  }

  /** Call it before a step acts again, since its next output will not describe earlier changes. */
  public void beforeAnotherChange(Node change) {
    shelveResult(change);
    if (!outputs(change).isEmpty() || isResultRead(change)) {
      run.step(change).tries.shelve(run.step(change).currentChange());
    } else if (run.tree.changes(change)) {
      run.step(change).tries.repeat();
    }
  }

  /** Saves a try's result for its undo, so that it is not mistaken for that of the next try. */
  public void shelveResult(Node change) {
    if (isResultRead(change)
        || (!outputs(change).isEmpty() && run.memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE))) {
      StepMemory step = run.step(change);
      step.tries.keepForCleanup(run.scope.results().forCleanup(change).map(Kept::write));
      step.result.forget();
    }
  }

  /** Takes the result that a script had reported before it failed. */
  public void failedAfter(Node change, ActionAnswer answer) {
    if (!answer.alterations().none()
        && !run.memory.follows(RuleChange.ALTERED_VALUES_ARE_REFUSED)) {
      return;
    }
    // Unless the tries are undone separately, only the first has seen the state before the step.
    if (run.step(change).tries.forCleanup(Optional.empty()).isEmpty()
        && (answer.kept() || change.action().keep().isEmpty())) {
      run.step(change)
          .tries
          .keepForCleanup(
              Optional.of(
                  answer.kept()
                      ? answer.output()
                      : Kept.write(Values.fromJson(answer.output(), run.facts(change).output()))));
      run.altered.received(answer.output());
      run.altered.answered(change, answer.alterations());
    }
  }

  /** Whether the steps under {@code undo} read a result that the change has not given. */
  public boolean isResultMissing(Node change) {
    return undoReadsResult(change) && run.scope.results().forCleanup(change).isEmpty();
  }

  /** Records whether the undo reads more fields than a probe or a responder has supplied. */
  public void confirmedWith(Node change, Set<String> fields) {
    Pattern use =
        Pattern.compile(
            "\\bsteps\\." + Pattern.quote(change.step.name()) + "\\b(?:\\.\\??(\\w+))?");
    run.step(change)
        .tries
        .lacksResult(
            isResultRead(change)
                && use.matcher(Json.write(change.action().undo()))
                    .results()
                    .anyMatch(it -> it.group(1) == null || !fields.contains(it.group(1))));
  }

  private boolean isResultRead(Node change) {
    return run.memory.follows(RuleChange.UNDO_FITS_ITS_CHANGE) && undoReadsResult(change);
  }

  private static boolean undoReadsResult(Node change) {
    return !change.undo.isEmpty()
        && change.placed.inside(Slot.Kind.UNDO).stream()
            .anyMatch(it -> reads(it, new Reference("steps", change.step.name())));
  }

  private static boolean reads(PlacedStep placed, Reference result) {
    return StepReads.of(placed.step()).contains(result)
        || (!(placed.step() instanceof Step.Block)
            && placed.inside().stream().anyMatch(it -> reads(it, result)));
  }

  private StepMemory changeOf(Node undo) {
    return run.step(undo.origin.orElseThrow());
  }
}
