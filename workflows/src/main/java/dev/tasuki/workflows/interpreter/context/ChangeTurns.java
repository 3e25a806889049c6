package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps a change from beginning while an outcome is unknown, or while its loop item has no turn.
 */
public final class ChangeTurns {
  private final Run run;

  /** The paths of steps whose outcomes were unknown, some of which may be known by now. */
  private final SortedSet<String> mayBeUnknown;

  ChangeTurns(Run run) {
    this.run = run;
    this.mayBeUnknown = new TreeSet<>(run.memory.steps.keySet());
  }

  /** Call it whenever the outcome of a step may have become unknown. */
  public void watch(Node node) {
    mayBeUnknown.add(node.path);
  }

  /**
   * Returns whether the step has to wait. It is then entered again, with new time, when its turn
   * comes. The repeat of a lost attempt never waits, since it is how that outcome becomes known.
   */
  public boolean defer(Node node) {
    StepMemory step = run.step(node);
    if (!run.memory.follows(RuleChange.NO_CHANGE_BESIDE_AN_UNKNOWN_OUTCOME)
        || !(run.tree.changes(node) || node.step instanceof Step.Run)
        || step.unknown) {
      return false;
    }
    Optional<Text> why =
        unknown().findFirst().map(other -> Text.of("turn.unknown-outcome", other.path));
    if (why.isEmpty()
        && !node.aside()
        && node.outwards().stream().anyMatch(it -> run.step(it).parked)) {
      why = Optional.of(Text.of("turn.other-items"));
    }
    if (why.isPresent()) {
      step.deadline = Optional.empty();
      step.enter();
      step.showWaiting();
    }
    if (why.isPresent() || step.deferred) {
      step.say(why.orElse(Text.EMPTY));
    }
    step.deferred = why.isPresent();
    return step.deferred;
  }

  /**
   * A held loop item keeps its turn while others wait for its unknown outcome, or for its guards.
   */
  public boolean keepsTurn(Node item) {
    return run.memory.follows(RuleChange.NO_CHANGE_BESIDE_AN_UNKNOWN_OUTCOME)
        && Stream.concat(unknown(), run.memory.guarding.flatMap(run.tree::find).stream())
            .anyMatch(node -> node.outwards().contains(item));
  }

  private Stream<Node> unknown() {
    mayBeUnknown.removeIf(
        path -> Optional.ofNullable(run.memory.steps.get(path)).filter(it -> it.unknown).isEmpty());
    return mayBeUnknown.stream()
        .flatMap(path -> run.tree.find(path).stream())
        .filter(this::holdsOthersUp);
  }

  /** A safe change that has settled and was then stopped counts as made. */
  private boolean holdsOthersUp(Node node) {
    StepMemory step = run.step(node);
    boolean atRest =
        step.phase() instanceof StepPhase.Idle || step.phase() instanceof StepPhase.Entering;
    return !step.over()
        && !(step.phase() instanceof StepPhase.Leaving)
        && !(atRest && run.ends.stopping(node))
        && !run.ends.isOptionalNotification(node);
  }
}
