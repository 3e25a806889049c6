package dev.tasuki.workflows.interpreter;

import dev.tasuki.runs.view.UndoState;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.attempts.Attempts;
import dev.tasuki.workflows.interpreter.context.CauseDoubts;
import dev.tasuki.workflows.interpreter.context.LeftOpenWarnings;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import dev.tasuki.workflows.interpreter.context.Walk;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.guards.Guards;
import dev.tasuki.workflows.interpreter.locks.Locks;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.undo.Unwinder;
import dev.tasuki.workflows.interpreter.views.RunResult;
import java.util.List;

/** Ends a run: stops its steps, unwinds the undo stack, and issues the final order. */
final class RunEnd {
  private static final int LONGEST_ADVICE = 3_000;

  private final Run run;
  private final Gatekeeper gates;
  private final Guards guards;
  private final Locks locks;
  private final Attempts attempts;
  private final Walk walk;
  private final Unwinder unwinder;

  RunEnd(
      Run run,
      Gatekeeper gates,
      Guards guards,
      Locks locks,
      Attempts attempts,
      Walk walk,
      Unwinder unwinder) {
    this.run = run;
    this.gates = gates;
    this.guards = guards;
    this.locks = locks;
    this.attempts = attempts;
    this.walk = walk;
    this.unwinder = unwinder;
  }

  void leave() {
    if (run.memory.leaves() && run.memory.follows(RuleChange.LEAVING_IS_FINAL)) {
      run.holds().keySet().stream()
          .map(run.tree::node)
          .filter(it -> it.aside() || run.memory.isUnwinding())
          .map(run::step)
          .forEach(StepMemory::dropHold);
    }
    if (!run.memory.isUnwinding()) {
      guards.dropPremise(walk);
      if (!walk.cancel(run.tree.root())) {
        return;
      }
      dropIdleHolds();
      attempts.startDueCleanUps();
      if (attempts.cleanUpsDelayUndo()) {
        return;
      }
      run.memory.beginToUnwind();
      attempts.releaseAbandoned();
      run.tree.body().stream()
          .filter(n -> n.gate().isPresent() && run.gate(n).asking())
          .forEach(gates::close);
    }
    // The rollback must not start while a script is still being stopped.
    if (run.memory.pending.has(Purpose.STOP_AND_RELEASE)) {
      return;
    }
    RunMemory.Ending ending = run.memory.ending().orElseThrow();
    boolean over = ending.leave() ? unwinder.cancel() : unwinder.advance(ending.undo());
    boolean waits = over && unwinder.timed().areAwaited();
    run.memory.timed().ifPresent(it -> it.waitOnly(waits));
    if (waits) {
      if (!run.memory.pending.works()) {
        locks.freeAll();
      }
      return;
    }
    if (over) {
      attempts.releaseAbandoned();
      attempts.startDueCleanUps();
      attempts.startLastCleanUps();
    }
    // Pending calls end with the run, so wait for those that must complete, such as a review.
    if (over
        && !run.memory.pause.isSent()
        && run.memory.pause.cancelledSince().isEmpty()
        && run.memory.pending.stream().noneMatch(p -> p.purpose().outlives())) {
      finish(ending);
    }
  }

  /**
   * The preparation of a request can hold a step whose group has not begun, and so is not stopped.
   */
  private void dropIdleHolds() {
    if (run.memory.follows(RuleChange.ENDING_DROPS_IDLE_HOLDS)) {
      run.holds().keySet().stream()
          .map(run.tree::node)
          .filter(it -> !it.aside())
          .map(run::step)
          .filter(it -> !it.mayHaveChanged() && !it.tries.unknown())
          .toList()
          .forEach(StepMemory::dropHold);
    }
  }

  private void finish(RunMemory.Ending ending) {
    run.leaveInside(run.tree.root());
    for (StepMemory step : run.memory.steps().values()) {
      step.inside.lateTimer().ifPresent(run::dropTimer);
      step.dropHold();
    }
    unwinder.timed().dropTimer();
    locks.freeAll();
    run.orders.add(result(ending, false));
    run.memory.report.completeRemark(remark -> completed(remark, ending));
  }

  RunOrder.Finish withWarning(Text ofForgottenChanges) {
    new LeftOpenWarnings(run).reportForgotten(ofForgottenChanges);
    return result(run.memory.ending().orElseThrow(), true);
  }

  private RunOrder.Finish result(RunMemory.Ending ending, boolean hasForgotten) {
    RunResult computed = RunResult.of(run, ending, hasForgotten);
    run.memory.close(computed.caveat(), run.now);
    Text result = withAdvice(Run.cut(computed.message(), 1000));
    run.memory.end(
        ending.outcome(),
        new LeftOpenWarnings(run)
            .line()
            .map(first -> Text.join(" ", first, result))
            .orElse(result));
    return new RunOrder.Finish(
        ending.outcome(),
        run.memory.message(),
        StepBindings.byName(run.memory.report.outputs().orElse(null)),
        run.changes.owed(),
        run.step(run.tree.root()).result.altered(),
        run.memory.caveat(),
        new CauseDoubts(run).handedOn(run.tree.root()));
  }

  /** The {@code finish} remark with what the run adds, such as the count of failed reads. */
  private Text completed(Text remark, RunMemory.Ending ending) {
    var ofRemark = new RunMemory.Ending(ending.outcome(), remark, ending.undo(), ending.leave());
    return Run.cut(run.ends.result(ofRemark), 1000);
  }

  /** Appends the advice of each change that was not undone. */
  private Text withAdvice(Text result) {
    List<Text> advice =
        run.memory.stack().stream()
            .filter(entry -> entry.kind == RunMemory.Undoable.Kind.UNDO)
            .filter(entry -> entry.state != UndoState.UNDONE)
            .flatMap(entry -> run.step(run.tree.node(entry.path)).result.advice().stream())
            .toList();
    return advice.isEmpty()
        ? result
        : result.followedBy(Run.cut(Text.join(" ", advice), LONGEST_ADVICE));
  }
}
