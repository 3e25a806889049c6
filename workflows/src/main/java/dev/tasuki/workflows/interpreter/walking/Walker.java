package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runbook.outline.PreviewLinks;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.attempts.Attempts;
import dev.tasuki.workflows.interpreter.context.CauseDoubts;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Receivers;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.context.ValuesLeft;
import dev.tasuki.workflows.interpreter.context.Walk;
import dev.tasuki.workflows.interpreter.forms.Forms;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.guards.Guards;
import dev.tasuki.workflows.interpreter.locks.Locks;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import dev.tasuki.workflows.interpreter.undo.Unwinder;
import java.util.Optional;

/** Moves each step through its phases, and delegates its work to the class for its kind. */
public final class Walker implements Walk {
  private final Run run;
  private final Gatekeeper gates;
  private final Guards guards;
  private final Locks locks;
  private final Forms forms;
  private final Attempts attempts;
  private final Unwinder unwinder;
  private final Stopping stopping;
  private final GroupTimeouts timeouts;
  private final StepLists lists;
  private final Choices choices;
  private final Loops loops;
  private final Blocks blocks;
  private final ChildSteps children;
  private final ExpressionSteps expressions;
  private final WaitSteps waits;

  public Walker(
      Run run, Gatekeeper gates, Guards guards, Locks locks, Forms forms, Attempts attempts) {
    this.run = run;
    this.gates = gates;
    this.guards = guards;
    this.locks = locks;
    this.forms = forms;
    this.attempts = attempts;
    this.unwinder = new Unwinder(run, locks, this);
    this.stopping = new Stopping(run, gates, forms, locks, attempts, unwinder);
    this.timeouts = new GroupTimeouts(run, stopping);
    this.lists = new StepLists(run);
    this.choices = new Choices(run, lists);
    this.loops = new Loops(run, lists);
    this.blocks = new Blocks(run);
    this.children = new ChildSteps(run);
    this.expressions = new ExpressionSteps(run);
    this.waits = new WaitSteps(run);
    Receivers on = run.receivers;
    on.call(
        Purpose.PLACE,
        Target.class,
        (node, target) -> run.step(node).targetKnown(target),
        run.ends::fail);
    on.call(Purpose.CHILD, Event.ChildEnded.class, children::ended, children::failed);
    on.timer(Purpose.WAIT, waits::over);
    on.timer(Purpose.GROUP_LATE, timeouts::up);
  }

  @Override
  public boolean advance(Node node) {
    while (true) {
      StepMemory step = run.step(node);
      if (step.over()) {
        return true;
      }
      if (!run.goesOn(node)) {
        return false;
      }
      StepPhase before = step.phase();
      switch (before) {
        case StepPhase.Idle _ -> begin(node);
        case StepPhase.Locking _ -> {
          if (step.calls.total() == 0) {
            begin(node);
          } else if (locks.ready(node)) {
            // The step has already begun, so re-enter it without evaluating `when` again.
            step.enter();
          }
        }
        case StepPhase.Guarding _ -> guarded(node);
        case StepPhase.AtGate _ -> atGate(node);
        case StepPhase.Entering _ -> enter(node);
        case StepPhase.Inside _ -> inside(node);
        case StepPhase.Leaving _ -> unwinder.advanceFinally(node);
        case StepPhase.AtForm _,
            StepPhase.Placing _,
            StepPhase.Looking _,
            StepPhase.Sealing _,
            StepPhase.Acting _,
            StepPhase.Resting _,
            StepPhase.Probing _,
            StepPhase.Switched _,
            StepPhase.Holding _,
            StepPhase.Over _ -> {}
      }
      if (step.phase().equals(before)) {
        return step.over();
      }
    }
  }

  @Override
  public boolean cancel(Node node) {
    return stopping.cancel(node);
  }

  /** The walker creates the unwinder, because each of them needs the other. */
  public Unwinder unwinder() {
    return unwinder;
  }

  private void begin(Node node) {
    StepMemory step = run.step(node);
    if (step.holds.runsFirst().isPresent()) {
      if (!advance(run.tree.node(step.holds.runsFirst().get()))) {
        return;
      }
      step.holds.runFirst(Optional.empty());
    }
    if (attempts.previews.interrupts(node) || run.dropped.leavesOut(node)) {
      return;
    }
    Optional<String> missing = run.dryRun.missing(node);
    if (missing.isPresent()) {
      run.dryRun.passBy(node, Text.of("dry-run.needs-output", missing.get()));
      return;
    }
    try {
      var when = node.step.head().when();
      if (when.isPresent() && !Expressions.test(when.get(), run.scope.of(node))) {
        attempts.previews.leaveOut(node, Text.of("run.since", when.get().text()));
        return;
      }
    } catch (RunbookException e) {
      run.ends.fail(node, e);
      return;
    }
    if (attempts.previews.makesNeedless(node)) {
      return;
    }
    if (stopsDiagnosis(run, node)) {
      run.end(RunState.DONE, Text.of("ending.diagnosed", run.templates.label(node)), false);
      return;
    }
    new CauseDoubts(run).begin(node);
    if (run.targetUnknown(node)) {
      lookUpTarget(node);
      return;
    }
    if (wantsLocks(node) && locks.missing(node)) {
      return;
    }
    if (node.gate().isPresent() && !run.gate(node).hasPassed() && !gates.hasNothingToAsk(node)) {
      run.begin(node);
      gates.ask(node, node, run.gate(node).whyAskedAnew());
      return;
    }
    if (!(node.step instanceof Step.Action) && guards.wanted(node)) {
      guards.begin(node);
      return;
    }
    step.enter();
  }

  /** The step starts again from the beginning once its target is known. */
  private void lookUpTarget(Node node) {
    try {
      run.step(node).lookUpTarget(run.calls.lookUpTarget(ServiceCall.PLACE, node.path, node));
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }

  /** A preview waits for the locks around its script, or another run's change would outdate it. */
  private boolean wantsLocks(Node node) {
    return !node.aside()
        && (node.gate().isPresent()
            || run.tree.changes(node)
            || node.step instanceof Step.Run
            || PreviewLinks.changeOf(node.placed).isPresent());
  }

  /** Whether the run is a diagnosis, and ends instead of taking this step. */
  public static boolean stopsDiagnosis(Run run, Node node) {
    return run.start.body().mode() == Mode.DIAGNOSE
        && !node.aside()
        && (node.gate().isPresent()
            || (run.tree.lasts(node) && !isTest(run, node))
            || node.step instanceof Step.Ask);
  }

  /** A worker refuses a connection test in a diagnosis, and the steps after it may still read. */
  private static boolean isTest(Run run, Node node) {
    return run.memory.follows(RuleChange.CONNECTION_TEST_IS_APPROVED)
        && ConnectionTests.is(node.step);
  }

  /** Continues the step once its gate is approved. An action checks its guards after entry. */
  private void atGate(Node node) {
    gates.reopenIfClosed(node);
    if (node.gatekeeper().filter(g -> run.gate(g).hasPassed()).isEmpty()) {
      return;
    }
    if (node.step instanceof Step.Action || !guards.wanted(node)) {
      run.step(node).enter();
    } else {
      guards.begin(node);
    }
  }

  private void guarded(Node node) {
    if (!guards.advance(node, this)) {
      return;
    }
    if (node.step instanceof Step.Action && !gates.isInDoubt(node)) {
      attempts.attempt(node);
    } else {
      run.step(node).enter();
    }
  }

  private void enter(Node node) {
    if (run.dropped.leavesOut(node)
        || new ValuesLeft(run).delays(node)
        || run.turns.defer(node)
        || (wantsLocks(node) && locks.missing(node))
        || new ValuesLeft(run).holdIfUnread(node)) {
      return;
    }
    run.begin(node);
    unwinder.pushFinally(node);
    switch (node.step) {
      case Step.Action _ -> attempts.enter(node);
      case Step.Assert assertion -> expressions.check(node, assertion);
      case Step.Finish finish -> expressions.finish(node, finish);
      case Step.Set set -> expressions.set(node, set);
      case Step.Wait wait -> waits.enter(node, wait);
      case Step.Group _, Step.Parallel _ -> goInside(node);
      case Step.Choose choose -> {
        choices.enter(node, choose);
        goInside(node);
      }
      case Step.Loop loop -> {
        loops.enter(node, loop);
        goInside(node);
      }
      case Step.Block block -> {
        blocks.enter(node, block);
        goInside(node);
      }
      case Step.Ask ask -> forms.ask(node, ask);
      case Step.Run child -> children.enter(node, child);
    }
  }

  /** Starts the steps inside a group, unless entering the group failed. */
  private void goInside(Node node) {
    StepMemory step = run.step(node);
    if (!(step.phase() instanceof StepPhase.Entering)) {
      return;
    }
    step.goInside();
    timeouts.enter(node);
  }

  private void inside(Node node) {
    StepMemory step = run.step(node);
    if (step.inside.late()) {
      timeouts.advance(node);
      return;
    }
    boolean end =
        switch (node.step) {
          case Step.Loop _ -> loops.advance(node, this);
          case Step.Parallel _ -> lists.advanceTogether(node, this);
          case Step.Choose _ -> choices.advance(node, this);
          case Step.Block block ->
              lists.advance(node, node.children, this)
                  && (run.dropped.around(node).isPresent() || blocks.leave(node, block));
          case Step.Group _ -> lists.advance(node, node.children, this);
          case Step.Leaf _ -> throw new IllegalStateException(node.path + " has no inside");
        };
    if (end) {
      run.over(node, run.dropped.end(node).orElse(StepState.DONE), step.detail());
    }
  }
}
