package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.ChangeTry;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.workflows.interpreter.changes.ChangeOutcome;
import dev.tasuki.workflows.interpreter.context.ChangeList;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.SystemChanges;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Shows the entries of the {@link ChangeList}. */
record ChangeViews(Run run) {
  /** Each announcement stores the view, so only this many recent changes keep their effects. */
  static final int AT_A_GLANCE = 20;

  private static final int MOST_TRIES = 10;
  private static final int MOST_UNDER_WAY = 5;

  List<RunChange> of(List<ChangeList.ChangedStep> listed) {
    List<RunChange> changes = new ArrayList<>(listed.stream().map(this::of).toList());
    changes
        .subList(0, Math.max(0, changes.size() - AT_A_GLANCE))
        .replaceAll(RunChange::withoutEffects);
    return changes;
  }

  /** The changes that have begun. The {@link ChangeList} gets each with its first answer. */
  List<RunChange> underWay() {
    if (run.memory.outcome().isPresent() || run.start.body().mode() != Mode.EXECUTE) {
      return List.of();
    }
    return run.memory.pending.stream()
        .flatMap(it -> run.tree.find(it.path()).stream())
        .filter(this::isUnderWay)
        .distinct()
        .limit(MOST_UNDER_WAY)
        .map(this::begun)
        .toList();
  }

  /** An undo is left out, because its change says that it is being undone. */
  private boolean isUnderWay(Node node) {
    if (node.role == Node.Role.UNDO
        || node.role == Node.Role.INVERSE
        || !(run.tree.changes(node) || SystemChanges.includes(run.runbook, node.step))) {
      return false;
    }
    StepMemory step = run.step(node);
    return (step.state() == StepState.RUNNING || step.state() == StepState.UNKNOWN)
        && !step.mayHaveChanged();
  }

  private RunChange begun(Node node) {
    StepMemory step = run.step(node);
    UndoState undo =
        node.undo.isEmpty() && node.step instanceof Step.Action
            ? UndoState.NONE
            : UndoState.REGISTERED;
    ChangeTry sent =
        new ChangeTry(
            step.time.started().orElse(run.now),
            place(node, step.inputs.values()),
            step.tries.unknown() ? ChangeTry.UNKNOWN : ChangeTry.RUNNING,
            undo);
    return of(node, undo, List.of(sent));
  }

  private RunChange of(ChangeList.ChangedStep change) {
    Node node = change.node();
    StepMemory step = run.step(node);
    List<ChangeList.ListedTry> all = run.changes.tries(change);
    boolean running =
        step.phase() instanceof StepPhase.AtForm
            || (step.detached.execution().filter(it -> it.seenRunning).isPresent()
                && step.phase() instanceof StepPhase.Acting);
    List<ChangeTry> tries =
        all.stream()
            .skip(Math.max(0, all.size() - MOST_TRIES))
            .map(it ->
                new ChangeTry(
                    it.sent().at(),
                    place(node, it.values().input()),
                    word(it.sent().outcome(), running && it.equals(all.getLast())),
                    it.undo()))
            .toList();
    return of(node, change.undo(), tries);
  }

  private RunChange of(Node node, UndoState undo, List<ChangeTry> tries) {
    StepMemory step = run.step(node);
    return new RunChange(
        node.path,
        node.step instanceof Step.Action action ? action.action() : "run",
        label(node),
        step.state() == StepState.DONE,
        undo,
        approvers(node),
        tries.isEmpty()
            ? step.time.ended().or(() -> step.time.started()).orElse(run.now)
            : tries.getLast().at(),
        new CleanUps(run).of(node),
        step.inputs.effects(),
        tries);
  }

  private static String word(ChangeOutcome outcome, boolean running) {
    return switch (outcome) {
      case ChangeOutcome.Succeeded _ -> ChangeTry.SUCCEEDED;
      case ChangeOutcome.Failed _ -> ChangeTry.FAILED;
      case ChangeOutcome.Unknown _ -> ChangeTry.UNKNOWN;
      case ChangeOutcome.Unfinished _, ChangeOutcome.NoEffect _ ->
          running ? ChangeTry.RUNNING : ChangeTry.UNFINISHED;
    };
  }

  /** Names where a change was made: by its target inputs, or else by its loop item. */
  private List<String> place(Node node, Map<String, Object> input) {
    List<String> place = new ArrayList<>();
    if (node.step instanceof Step.Action) {
      run.facts(node).targetFields().stream()
          .filter(name -> !(run.tree.script(node) && name.equals("runner")))
          .map(name -> input.get(name))
          .filter(String.class::isInstance)
          .forEach(value -> place.add((String) value));
    }
    if (place.isEmpty()) {
      node.outwards().stream()
          .filter(Node::item)
          .limit(1)
          .map(run.templates::itemName)
          .forEach(place::add);
    }
    if (!run.target(node).name().equals(run.start.body().target().name())) {
      place.addFirst(run.target(node).name());
    }
    return place.stream().filter(it -> !it.isBlank()).map(it -> Run.cut(it, 100)).toList();
  }

  private String label(Node node) {
    String label = run.templates.label(node);
    return node.step instanceof Step.Action action && action.head().title().isEmpty()
        ? action.awsOperation().map(operation -> operation + ": " + label).orElse(label)
        : label;
  }

  private List<String> approvers(Node node) {
    return run.step(node)
        .tries
        .approval()
        .flatMap(it -> run.gate(run.tree.node(it.gate())).standing(it.revision()))
        .map(StandingProof::grantors)
        .orElseGet(() ->
            run.decisions(node).stream().map(it -> it.body().person().name()).distinct().toList());
  }
}
