package dev.tasuki.workflows.interpreter.undo;

import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.Walk;
import dev.tasuki.workflows.interpreter.locks.Locks;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.List;
import java.util.Optional;

/** Rolls back a run's changes in reverse order, and holds each undo that fails. */
public final class Unwinder {
  private final Run run;
  private final Locks locks;
  private final Walk walk;
  private final UndoQuestions questions;
  private final Restarts restarts;
  private final TimedChanges timed;

  public Unwinder(Run run, Locks locks, Walk walk) {
    this.run = run;
    this.locks = locks;
    this.walk = walk;
    this.questions = new UndoQuestions(run);
    this.restarts = new Restarts(run.memory, run.tree);
    this.timed = new TimedChanges(run);
  }

  public TimedChanges timed() {
    return timed;
  }

  /**
   * Unwinds the stack, and returns whether it has finished with no failed rollback.
   *
   * @param undo whether changes are undone; {@code finally} steps run either way, and so does the
   *     undo of a timed change that is due
   */
  public boolean advance(boolean undo) {
    List<RunMemory.Undoable> stack = run.memory.stack();
    // Responders can retry several failed rollbacks at once, but they run one at a time.
    if (run.memory.follows(RuleChange.ROLLBACK_RESUMES_WHERE_IT_FAILED)
        && !stack.stream()
            .filter(it -> it.state == UndoState.RUNNING && !it.queued)
            .allMatch(this::unwind)) {
      return false;
    }
    for (int i = stack.size() - 1; i >= 0; i--) {
      RunMemory.Undoable entry = stack.get(i);
      boolean wanted = undo || entry.kind == RunMemory.Undoable.Kind.FINALLY || timed.isDue(entry);
      if (wanted && !entry.settled && !unwind(entry)) {
        return false;
      }
    }
    boolean clear = true;
    for (RunMemory.Undoable entry : stack) {
      if (entry.state == UndoState.DEBT) {
        clear = false;
        holdFailedRollback(entry);
      }
    }
    return clear;
  }

  /** Advances one entry, and returns whether it has finished, successfully or not. */
  private boolean unwind(RunMemory.Undoable undo) {
    Node node = run.tree.node(undo.path);
    if (undo.kind == RunMemory.Undoable.Kind.CHILD) {
      undo.state = run.step(node).child.left().isEmpty() ? UndoState.NONE : UndoState.DEBT;
      undo.settled = true;
      return true;
    }
    List<Node> steps = steps(undo);
    boolean change = undo.kind == RunMemory.Undoable.Kind.UNDO;
    if (steps.isEmpty() || (change && !run.changes.hasChanged(undo))) {
      undo.settled = true;
      if (undo.state == UndoState.REGISTERED) {
        undo.state = UndoState.NONE;
      }
      return true;
    }
    if (run.paused()
        || (change && !timed.covers(undo) && questions.asksForOrder(steps.getFirst()))
        || locks.delayCleanup(steps.get(Math.min(undo.cursor, steps.size() - 1)))) {
      return false;
    }
    if (change && !run.step(node).happened()) {
      run.step(node).turnToEarlierTry();
    }
    if (questions.asksForValues(steps.getFirst()) || questions.asksAboutMisfit(steps.getFirst())) {
      return false;
    }
    undo.queued = false;
    undo.state = UndoState.RUNNING;
    while (undo.cursor < steps.size()) {
      Node step = steps.get(undo.cursor);
      if (!walk.advance(step)) {
        return false;
      }
      if (failed(step)) {
        undo.state = UndoState.DEBT;
        undo.settled = true;
        return true;
      }
      undo.cursor++;
    }
    if (change && !run.step(node).tries.earlier().isEmpty()) {
      // Each set of inputs that the step ran with is undone separately.
      run.step(node).turnToEarlierTry();
      steps.forEach(restarts::fromTheBeginning);
      steps.stream()
          .flatMap(it -> it.withInner().stream())
          .forEach(it -> run.step(it).inputs.forgetFacts());
      if (steps.getFirst().role != Node.Role.INVERSE) {
        run.step(steps.getFirst()).holds.confirmUndo(false);
      }
      undo.cursor = 0;
      return unwind(undo);
    }
    undo.state = UndoState.UNDONE;
    undo.settled = true;
    return true;
  }

  /** Resumes a held undo that a responder has confirmed. */
  public void ordered(Node undo) {
    StepMemory step = run.step(undo);
    step.holds.confirmUndo(true);
    step.backToStart();
  }

  /** Gives up the rest of the undo that has this step, so that its change stays in place. */
  public void keep(Node undo) {
    for (RunMemory.Undoable entry : run.memory.stack()) {
      if (entry.kind == RunMemory.Undoable.Kind.UNDO
          && steps(entry).stream().anyMatch(undo::inside)) {
        entry.state = UndoState.REGISTERED;
        entry.settled = true;
      }
    }
    undo.outwards().stream()
        .filter(group -> group != undo && group.aside())
        .forEach(group -> run.over(group, StepState.SKIPPED, Text.EMPTY));
  }

  private boolean failed(Node node) {
    boolean mayFail = node.step.head().onFailure() == OnFailure.CONTINUE;
    StepState state = run.step(node).state();
    return !run.dryRun.on() && !mayFail && state != StepState.DONE && state != StepState.SKIPPED;
  }

  private List<Node> steps(RunMemory.Undoable entry) {
    Node node = run.tree.node(entry.path);
    return entry.kind == RunMemory.Undoable.Kind.FINALLY ? node.lastly : node.undo;
  }

  private void holdFailedRollback(RunMemory.Undoable undo) {
    Node node = failing(undo);
    StepMemory step = run.step(node);
    boolean stoppedChild =
        undo.kind == RunMemory.Undoable.Kind.CHILD
            && step.holds.current().isEmpty()
            && run.memory.follows(RuleChange.ROLLBACK_ASKS_ABOUT_EVERY_CHILD);
    if (step.over() || stoppedChild) {
      if (undo.kind == RunMemory.Undoable.Kind.CHILD) {
        String left = String.join(", ", step.child.left());
        run.ends.hold(
            node,
            Hold.Kind.DEBT,
            RunbookError.CHILD_FAILED,
            Text.of("undo.child-over", node.path, left),
            false);
        return;
      }
      Text why =
          undo.kind == RunMemory.Undoable.Kind.FINALLY
              ? Text.of(
                  "undo.finally-failed",
                  run.templates.label(run.tree.node(undo.path)),
                  step.detail())
              : Text.of("run.undo-failed", undo.path, step.detail());
      run.ends.hold(
          node, Hold.Kind.DEBT, step.error().orElse(RunbookError.OUTCOME_UNKNOWN), why, false);
    }
  }

  private Node failing(RunMemory.Undoable undo) {
    return undo.kind == RunMemory.Undoable.Kind.CHILD
        ? run.tree.node(undo.path)
        : steps(undo).get(undo.cursor);
  }

  public void retry(Node node) {
    for (RunMemory.Undoable undo : run.memory.stack()) {
      if (undo.state == UndoState.DEBT && failing(undo) == node) {
        undo.state = UndoState.RUNNING;
        undo.settled = false;
        undo.queued = true;
        undo.cursor = restarts.resume(steps(undo), undo.cursor);
      }
    }
  }

  /** Resumes a failed rollback after a responder has done its failed step manually. */
  public void doneByHand(Node node) {
    for (RunMemory.Undoable undo : run.memory.stack()) {
      if (undo.state == UndoState.DEBT && failing(undo) == node) {
        boolean child = undo.kind == RunMemory.Undoable.Kind.CHILD;
        undo.state = child ? UndoState.UNDONE : UndoState.RUNNING;
        undo.settled = child;
        undo.queued = !child;
      }
    }
  }

  /** Cancels a running undo after {@code abort --leave}, and returns whether it has stopped. */
  public boolean cancel() {
    for (RunMemory.Undoable undo : run.memory.stack()) {
      if (undo.state == UndoState.RUNNING) {
        if (!walk.cancel(failing(undo))) {
          return false;
        }
        undo.state = UndoState.DEBT;
        undo.settled = true;
      }
    }
    return true;
  }

  /** Registers a step's {@code finally} on entry. A diagnosis has nothing to clean up. */
  public void pushFinally(Node node) {
    if (!node.lastly.isEmpty() && run.start.body().mode() != Mode.DIAGNOSE) {
      run.memory.push(RunMemory.Undoable.Kind.FINALLY, node.path, UndoState.REGISTERED);
    }
  }

  /** Runs a step's {@code finally} outside a rollback, and returns whether the step has ended. */
  public boolean advanceFinally(Node node) {
    StepMemory step = run.step(node);
    if (!(step.phase() instanceof StepPhase.Leaving left)) {
      return step.over();
    }
    Optional<RunMemory.Undoable> entry = run.lastly(node);
    if (entry.isPresent() && !entry.get().settled) {
      if (!unwind(entry.get())) {
        return false;
      }
      if (entry.get().state != UndoState.DEBT) {
        run.memory.drop(entry.get());
      }
    }
    run.settle(node, left.state(), left.detailText());
    return true;
  }

  /** Lets a started {@code finally} finish, unless the run was aborted with {@code --leave}. */
  public boolean cancelFinally(Node node) {
    boolean leave = run.memory.leaves();
    return leave ? cancel() && advanceFinally(node) : advanceFinally(node);
  }
}
