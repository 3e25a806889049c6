package dev.tasuki.workflows.interpreter.guards;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.Walk;
import dev.tasuki.workflows.interpreter.state.PremiseMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.Optional;

/**
 * Checks the premise: the precondition without which the run is no longer needed. It is checked
 * before and after approval, before the first changes, and whenever the run is held or its alert
 * resolves. If it is false, the run rolls back and ends.
 *
 * <p>It applies only until the first disruptive change, since the run itself may then have made it
 * false.
 */
final class Premise {
  private final Run run;
  private final Guards guards;

  Premise(Run run, Guards guards) {
    this.run = run;
    this.guards = guards;
  }

  boolean counts() {
    return run.hasPremise()
        && run.start.body().mode() == Mode.EXECUTE
        && !run.memory.isEnding()
        && !changed(Risk.DISRUPTIVE);
  }

  /** Whether a check is requested or in progress. */
  boolean awaited() {
    return counts() && run.memory.premise.asked > run.memory.premise.read;
  }

  /** Whether the premise must be checked before this step. */
  boolean wanted(Node node) {
    if (node.aside() || !counts()) {
      return false;
    }
    return switch (node.step) {
      case Step.Action _ ->
          run.tree.changes(node)
              && (node.gate().isPresent()
                  || run.tree.risk(node).atLeast(Risk.DISRUPTIVE)
                  || !changed(Risk.REVERSIBLE));
      case Step.Run _ -> true;
      case Step.Composite _, Step.Block _ -> node.gate().isPresent();
      case Step.Leaf _ -> false;
    };
  }

  /** Whether the run may have made a change of at least this risk. */
  private boolean changed(Risk least) {
    return run.memory.stack().stream()
        .anyMatch(entry ->
            switch (entry.kind) {
              case FINALLY -> false;
              case CHILD -> true;
              case UNDO -> {
                Node node = run.tree.node(entry.path);
                yield run.tree.risk(node).atLeast(least) && mayHaveChanged(run.step(node));
              }
            });
  }

  private static boolean mayHaveChanged(StepMemory step) {
    return step.tries.unknown()
        || step.mayHaveChanged()
        || step.phase() instanceof StepPhase.Acting
        || step.phase() instanceof StepPhase.Probing;
  }

  /** Advances the check as far as possible, and returns whether one has just completed. */
  boolean advance(Walk walk) {
    PremiseMemory memory = run.memory.premise;
    if (memory.asked == memory.read) {
      return false;
    }
    while (memory.asked > memory.read) {
      if (!counts()) {
        forget();
        return true;
      }
      Node all = run.tree.premise().orElseThrow();
      if (memory.reading == 0) {
        memory.reading = memory.asked;
        guards.forget(all);
      }
      switch (guards.read(all, walk)) {
        case Guards.Reading.UnderWay _ -> {
          return false;
        }
        case Guards.Reading.Passes _ -> over(Optional.empty());
        case Guards.Reading.Fails fails when untrue(fails.code()) -> {
          forget();
          run.end(
              RunState.NO_ACTION,
              Text.of("premise.nothing-to-do", Run.cut(fails.detail(), 500)),
              true);
          return true;
        }
        case Guards.Reading.Fails fails ->
            over(Optional.of(new PremiseMemory.Failure(fails.code(), fails.inWords())));
      }
    }
    return true;
  }

  /** The premise is false if an assertion fails, or the object that it reads is gone. */
  static boolean untrue(RunbookError code) {
    return code == RunbookError.ASSERT_FAILED || code == RunbookError.TARGET_NOT_FOUND;
  }

  /** Completes the current check. A request made after it started still needs another check. */
  private void over(Optional<PremiseMemory.Failure> problem) {
    PremiseMemory memory = run.memory.premise;
    memory.read = memory.reading;
    memory.reading = 0;
    memory.trouble = problem;
  }

  private void forget() {
    run.memory.premise.reading = run.memory.premise.asked;
    over(Optional.empty());
  }

  /**
   * Whether a check that started after request number {@code asked} has completed, or the premise
   * no longer applies.
   */
  boolean read(int asked) {
    return !counts() || run.memory.premise.read >= asked;
  }

  /** The reason why the last check was inconclusive; empty if the premise no longer applies. */
  Optional<PremiseMemory.Failure> problem() {
    return run.memory.premise.trouble.filter(_ -> counts());
  }

  void drop(Walk walk) {
    if (run.memory.premise.reading > 0) {
      run.tree.guards(run.tree.premise().orElseThrow()).forEach(walk::cancel);
    }
    forget();
  }
}
