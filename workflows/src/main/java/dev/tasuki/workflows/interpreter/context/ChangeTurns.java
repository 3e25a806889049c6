package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Defers a change while another outcome is unknown, or while its loop item awaits its turn. */
public final class ChangeTurns {
  private final Run run;

  /** The paths of steps whose outcomes were unknown, some of which may be known by now. */
  private final SortedSet<String> mayBeUnknown;

  /** Whether the current walk has deferred a change for an unknown outcome. */
  private boolean deferred;

  ChangeTurns(Run run) {
    this.run = run;
    this.mayBeUnknown = new TreeSet<>(run.memory.steps().keySet());
  }

  /** Call it whenever the outcome of a step may have become unknown. */
  public void watch(Node node) {
    mayBeUnknown.add(node.path);
  }

  /**
   * Returns whether the step has to wait. It is re-entered later with a new deadline. The retry of
   * a lost attempt never waits, because it is what resolves the unknown outcome.
   */
  public boolean defer(Node node) {
    StepMemory step = run.step(node);
    if (!run.memory.follows(RuleChange.NO_CHANGE_BESIDE_AN_UNKNOWN_OUTCOME)
        || !(run.tree.changes(node) || node.step instanceof Step.Run)
        || step.tries.unknown()) {
      return false;
    }
    Optional<Text> why =
        unknown().findFirst().map(other -> Text.of("turn.unknown-outcome", other.path));
    deferred = deferred || why.isPresent();
    if (why.isEmpty()
        && !node.aside()
        && node.outwards().stream().anyMatch(it -> run.step(it).loop.parked())) {
      why = Optional.of(Text.of("turn.other-items"));
    }
    why.ifPresentOrElse(step::defer, step::takeTurn);
    return why.isPresent();
  }

  /**
   * Ends a walk. If a later branch has cleared the way for a deferred change, no event would wake
   * it.
   */
  public boolean hasFreedAChange() {
    boolean freed = deferred && run.memory.outcome().isEmpty() && unknown().findAny().isEmpty();
    deferred = false;
    return freed;
  }

  /** A held loop item keeps its turn during an unknown outcome, its guards or a {@code finally}. */
  public boolean keepsTurn(Node item) {
    return run.memory.follows(RuleChange.NO_CHANGE_BESIDE_AN_UNKNOWN_OUTCOME)
        && (runsFinally(item)
            || Stream.concat(unknown(), run.memory.guarding().flatMap(run.tree::find).stream())
                .anyMatch(node -> node.outwards().contains(item)));
  }

  private boolean runsFinally(Node node) {
    return run.step(node).phase() instanceof StepPhase.Leaving
        || node.children.stream().anyMatch(this::runsFinally);
  }

  private Stream<Node> unknown() {
    mayBeUnknown.removeIf(path ->
        Optional.ofNullable(run.memory.steps().get(path))
            .filter(it -> it.tries.unknown())
            .isEmpty());
    return mayBeUnknown.stream()
        .flatMap(path -> run.tree.find(path).stream())
        .filter(this::holdsOthersUp);
  }

  /** A repeatable change that settled and was then stopped counts as made, and blocks nothing. */
  private boolean holdsOthersUp(Node node) {
    StepMemory step = run.step(node);
    boolean atRest =
        step.phase() instanceof StepPhase.Idle || step.phase() instanceof StepPhase.Entering;
    boolean awaitsRestart =
        step.phase() instanceof StepPhase.Idle
            && node.unwinding()
            && run.facts(node).repeat() == Repeat.SAFE;
    return !step.over()
        && !awaitsRestart
        && !(step.phase() instanceof StepPhase.Leaving)
        && !(atRest && run.ends.stopping(node))
        && !run.ends.isOptionalNotification(node);
  }
}
