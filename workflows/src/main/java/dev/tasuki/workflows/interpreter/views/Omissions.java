package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runs.view.Omission;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.LoopItems;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.walking.Walker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the steps that one view of a run can hide from responders. This does not affect the run,
 * which evaluates each condition again when it reaches the step.
 */
final class Omissions {
  /** A view is made within a workflow task, so a very long runbook is not evaluated to its end. */
  private static final int MOST_EVALUATIONS = 60;

  private final Run run;
  private final Map<String, Boolean> passedBy = new TreeMap<>();
  private final Map<String, Optional<Node>> endings = new TreeMap<>();
  private Optional<Set<String>> covered = Optional.empty();
  private int evaluationsLeft;

  /** Conditions of steps that are not reached yet are evaluated only with {@code looksAhead}. */
  Omissions(Run run, boolean looksAhead) {
    this.run = run;
    this.evaluationsLeft = looksAhead ? MOST_EVALUATIONS : 0;
  }

  Optional<Omission> of(Node node) {
    if (lacksOptionalSystem(node) && !isCovered(node)) {
      return Optional.of(Omission.NOT_CONFIGURED);
    }
    return isPassedBy(node) && !isCovered(node)
        ? Optional.of(Omission.NOT_TAKEN)
        : Optional.empty();
  }

  private boolean lacksOptionalSystem(Node node) {
    StepMemory step = run.step(node);
    return step.state() == StepState.FAILED
        && node.step instanceof Step.Action
        && node.step.head().onFailure() == OnFailure.CONTINUE
        && node.role != Node.Role.UNDO
        && step.holds.count() == 0
        && !(run.tree.changes(node) && step.mayHaveChanged())
        && Omission.absentSystem(step.detail()).isPresent();
  }

  /** Whether approvers were ever asked about this step, or about one inside it. */
  private boolean isCovered(Node node) {
    if (covered.isEmpty()) {
      Set<String> paths = new TreeSet<>();
      run.memory.gates().values().stream()
          .flatMap(Omissions::everCovered)
          .flatMap(step -> run.tree.find(step.path()).stream())
          .flatMap(step -> step.outwards().stream())
          .forEach(step -> paths.add(step.path));
      covered = Optional.of(paths);
    }
    return covered.get().contains(node.path);
  }

  private static Stream<GateMemory.Covered> everCovered(GateMemory gate) {
    return Stream.concat(
        gate.contents.covered().stream(),
        gate.passages().values().stream().flatMap(it -> it.covered().stream()));
  }

  private boolean isPassedBy(Node node) {
    Boolean known = passedBy.get(node.path);
    if (known == null) {
      known = !node.root() && judge(node);
      passedBy.put(node.path, known);
    }
    return known;
  }

  private boolean judge(Node node) {
    StepMemory step = run.step(node);
    Text detail = step.detail();
    boolean untouched = step.time.started().isEmpty() && step.holds.count() == 0;
    return switch (step.state()) {
      case SKIPPED ->
          untouched && (detail.isUnkeyed() || detail.argumentOf("run.since", 0).isPresent());
      case NOT_RUN ->
          untouched && (detail.isUnkeyed() || detail.argumentOf("run.would-run", 0).isPresent());
      case DONE -> step.loop.items().filter(List::isEmpty).isPresent();
      case PENDING ->
          untouched
              && (node.around().filter(it -> run.step(it).over() || isPassedBy(it)).isPresent()
                  || isRuledOut(node));
      case WAITING, RUNNING, FAILED, TIMED_OUT, DENIED, UNKNOWN, HELD -> false;
    };
  }

  private boolean isRuledOut(Node node) {
    boolean neverShown =
        node.step.head().title().isEmpty()
            && (node.step instanceof Step.Finish || node.step instanceof Step.Assert);
    if (node.item() || neverShown) {
      return false;
    }
    try {
      return Walker.stopsDiagnosis(run, node)
          || comesAfterTheEnd(node)
          || node.step.head().when().filter(when -> isKnownToBe(false, node, when)).isPresent()
          || isInAnotherCase(node)
          || (node.step instanceof Step.Loop loop
              && mayEvaluate(node, loop.in())
              && LoopItems.evaluate(run, node, loop).isEmpty());
    } catch (RunbookException e) {
      // The step stays in view, and reports this failure when the run reaches it.
      return false;
    }
  }

  private boolean comesAfterTheEnd(Node node) {
    Node around = node.around().orElseThrow();
    if (evaluationsLeft == 0
        || !(around.step instanceof Step.Group || around.step instanceof Step.Block)) {
      return false;
    }
    return endings
        .computeIfAbsent(
            around.path, _ -> around.children.stream().filter(this::willEndTheRun).findFirst())
        .filter(ending -> ending.position < node.position)
        .isPresent();
  }

  private boolean willEndTheRun(Node node) {
    return (node.step instanceof Step.Finish || Walker.stopsDiagnosis(run, node))
        && run.step(node).state() == StepState.PENDING
        && node.step.head().when().map(when -> isKnownToBe(true, node, when)).orElse(true);
  }

  private boolean isInAnotherCase(Node node) {
    Node around = node.around().orElseThrow();
    if (!(around.step instanceof Step.Choose choose) || run.step(around).inside.entered()) {
      return false;
    }
    return choose.cases().stream()
            .limit(node.part)
            .anyMatch(earlier -> isKnownToBe(true, around, earlier.when()))
        || (node.part < choose.cases().size()
            && isKnownToBe(false, around, choose.cases().get(node.part).when()));
  }

  private boolean isKnownToBe(boolean value, Node reader, Expression condition) {
    return mayEvaluate(reader, condition)
        && Expressions.test(condition, run.scope.of(reader)) == value;
  }

  private boolean mayEvaluate(Node reader, Expression expression) {
    if (evaluationsLeft == 0 || !run.scope.isSettled(reader, expression)) {
      return false;
    }
    evaluationsLeft--;
    return true;
  }
}
