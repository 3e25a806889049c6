package dev.tasuki.workflows.interpreter;

import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.attempts.Attempts;
import dev.tasuki.workflows.interpreter.context.ForgottenChanges;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import dev.tasuki.workflows.interpreter.forms.Forms;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.guards.Guards;
import dev.tasuki.workflows.interpreter.holds.HeldSteps;
import dev.tasuki.workflows.interpreter.locks.Locks;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.protocol.SizeLimits;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import dev.tasuki.workflows.interpreter.views.RunExcerpt;
import dev.tasuki.workflows.interpreter.views.RunViews;
import dev.tasuki.workflows.interpreter.walking.Walker;
import dev.tasuki.workflows.run.RunOperations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The state machine that executes a run. It takes an event, returns orders for the workflow, and
 * keeps all its state in {@link RunMemory}. It never blocks or reads a clock.
 *
 * <p>The {@code check} methods have no side effects, and throw a {@link RunbookException} that says
 * what is wrong.
 */
public final class Interpreter {
  private final Run run;
  private final Guards guards;
  private final Gatekeeper gates;
  private final Locks locks;
  private final Forms forms;
  private final Attempts attempts;
  private final Walker walker;
  private final HeldSteps heldSteps;
  private final RunViews views;
  private final RunPause pause;
  private final Cancellation cancellation;
  private final RunEnd end;

  /** Whether the run is draining for continue-as-new, and so starts nothing. */
  private boolean resting;

  /**
   * Timers that fired while draining. They fire again in the next execution, which handles them.
   */
  private final List<Event.TimerFired> fired = new ArrayList<>();

  /** Resumes a run from its memory, which is empty for a new run. */
  public Interpreter(
      PinnedRunbook runbook,
      Signed<StartRecord> start,
      RunReference reference,
      Lineage lineage,
      RunMemory memory,
      Instant now) {
    this(runbook, start, reference, lineage, memory, now, SizeLimits.STANDARD);
  }

  /** The same with other limits, which a simulation can reach with small values. */
  public Interpreter(
      PinnedRunbook runbook,
      Signed<StartRecord> start,
      RunReference reference,
      Lineage lineage,
      RunMemory memory,
      Instant now,
      SizeLimits limits) {
    this.run = new Run(runbook, start, reference, lineage, memory, now, limits);
    this.guards = new Guards(run);
    this.gates = new Gatekeeper(run, guards);
    this.locks = new Locks(run, gates);
    this.forms = new Forms(run);
    this.attempts = new Attempts(run, gates, guards, locks, forms);
    this.walker = new Walker(run, gates, guards, locks, forms, attempts);
    this.heldSteps = new HeldSteps(run, gates, attempts, walker.unwinder());
    this.views = new RunViews(run, gates, forms, heldSteps, walker.unwinder().timed());
    this.pause = new RunPause(run, attempts::lifted);
    this.cancellation = new Cancellation(run, heldSteps.cancellation());
    this.end = new RunEnd(run, gates, guards, locks, attempts, walker, walker.unwinder());
    run.receivers.checkComplete();
  }

  /**
   * Drains the run for continue-as-new: running steps finish, and no step or undo starts. Only an
   * event that ends the run advances it at once.
   */
  public void rest() {
    resting = true;
  }

  public boolean resting() {
    return resting;
  }

  /** Whether any call or child run is in flight. Waiting for timers or users does not count. */
  public boolean busy() {
    return run.memory.pending.stream().anyMatch(pending -> pending.due().isEmpty());
  }

  /** Whether the run is waiting for a child run, which can take arbitrarily long. */
  public boolean awaitsChildren() {
    return run.memory.awaitsChild();
  }

  private boolean advance(Node node) {
    return run.paused() ? run.step(node).over() : walker.advance(node);
  }

  public RunMemory memory() {
    return run.memory;
  }

  /** What the run's state weighs, as in {@link SizeLimits#state}. */
  public long weight() {
    return run.size.bytes();
  }

  /** Whether the run began on 0.5.0 or earlier, whose retries and rollbacks have known faults. */
  public boolean followsFaultyRules() {
    return run.memory.started().isPresent()
        && !run.memory.follows(RuleChange.NO_CHANGE_BESIDE_AN_UNKNOWN_OUTCOME);
  }

  public Optional<Instant> alertResolved() {
    return run.memory.alertResolved();
  }

  public Lineage lineage() {
    return run.lineage;
  }

  public RunView view() {
    return views.view(ItemSelection.SAMPLES);
  }

  /**
   * The view of a run that will never continue. A change is normally marked as begun only when its
   * attempt ends, so this marks every change in flight as possibly made.
   */
  public RunView viewWhenStopped(ItemSelection selection) {
    for (StepMemory step : run.memory.steps().values()) {
      if (step.phase() instanceof StepPhase.Acting || step.phase() instanceof StepPhase.Probing) {
        step.tries.act();
      }
    }
    return views.view(selection);
  }

  /** Like {@link #view}, but with only the steps around the one in focus. */
  public RunExcerpt excerpt() {
    return views.excerpt();
  }

  /** What the run waits for, without the cost of a view. */
  public OpenItems openItems() {
    return views.openItems();
  }

  /** As {@link RunViews#folded}. */
  public Optional<RunView> folded(ItemSelection selection) {
    return views.folded(selection);
  }

  /** The view that goes into the history. Stored histories replay only if it stays the same. */
  public RunView announced() {
    return run.memory.follows(RuleChange.LONG_LOOPS_ARE_FOLDED)
        ? folded(ItemSelection.SAMPLES).orElseThrow()
        : view().withLoops(List.of(), Optional.empty());
  }

  /** As {@link RunViews#unseen}. */
  public OpenItems unseen(Predicate<String> isNew) {
    return views.unseen(isNew);
  }

  /** The items on which the run can be run again. */
  public Rerun failedItems() {
    return views.failedItems();
  }

  /** The names of the hosts and objects that the run is about. */
  public List<String> objects() {
    return views.objects();
  }

  public boolean awaits(String call) {
    return run.memory.pending.find(call).isPresent();
  }

  public boolean runs(String path) {
    StepMemory step = run.memory.steps().get(path);
    return step != null && step.state() == StepState.RUNNING;
  }

  /** Maps the id of each pending call about a step to its owner, which may be an enclosing gate. */
  public SortedMap<String, String> callsAbout(String path) {
    SortedMap<String, String> calls = new TreeMap<>();
    run.memory
        .pending
        .byId()
        .forEach((id, it) -> {
          if (it.due().isEmpty() && (it.path().equals(path) || it.subject().equals(path))) {
            calls.put(id, it.path());
          }
        });
    return calls;
  }

  public void check(DecisionRecord decision, Instant now) {
    gates.check(decision, now, false);
  }

  /** Validates a decision that was sent as a signal because no worker was available. */
  public void checkLate(DecisionRecord decision, Instant now) {
    gates.check(decision, now, true);
  }

  public void check(CommandRecord command) {
    heldSteps.check(command);
  }

  /** Validates overridden inputs. Use it only for new commands, since releases may disagree. */
  public void checkInputs(CommandRecord command) {
    heldSteps.checkInputs(command);
  }

  public void check(AnswerRecord answer, Instant now) {
    forms.check(answer, now);
  }

  public void check(TakeRecord take) {
    locks.check(take);
  }

  public void check(SwitchRecord order) {
    pause.check(order);
  }

  /** Returns the reply that a user got for a click, if it has already been counted. */
  public Optional<Text> told(String clickId, Person person) {
    return run.clicks.told(clickId, person);
  }

  /** Whether the journal has changes that the run's history has lost. Never call it in a replay. */
  public boolean hasForgotten(Journal journal) {
    return new ForgottenChanges(run).areIn(journal);
  }

  /** Returns the end of the run again, with a warning about {@link #hasForgotten such changes}. */
  public RunOrder.Finish warnOfForgottenChanges() {
    return end.withWarning(Text.of("left-open.forgotten", run.reference.workflowId()));
  }

  /** Whether the run may have made changes on the other side before a failover at this time. */
  public boolean mayHaveChangedBefore(Instant failover) {
    return new ForgottenChanges(run).mayPrecede(failover);
  }

  /** Returns the end of the run again, with a warning that its changes may not all be listed. */
  public RunOrder.Finish warnOfFailover() {
    return end.withWarning(Text.of("left-open.failed-over", run.reference.workflowId()));
  }

  /** Adds a note for users that is about the whole run. */
  public void note(Text note) {
    run.note(note);
  }

  /**
   * Handles one event.
   *
   * @param now when it happened; never earlier than the event before
   * @return the orders for the workflow to carry out, in sequence
   */
  public List<RunOrder> handle(Event event, Instant now) {
    run.now = now;
    run.orders.clear();
    if (run.memory.outcome().isEmpty()) {
      boolean open = !run.memory.isEnding();
      boolean stayed = !run.memory.leaves() && run.memory.follows(RuleChange.LEAVING_IS_FINAL);
      if (resting && event instanceof Event.TimerFired timer && !timesPeople(timer)) {
        fired.add(timer);
      } else {
        take(event);
        if (!resting || (open && run.memory.isEnding()) || (stayed && run.memory.leaves())) {
          do {
            go();
          } while (run.turns.hasFreedAChange());
        }
      }
      heldSteps.cancellation().sendPause();
      attempts.startDueCleanUps();
      run.memory.time.count(run.memory.pending.works(), now);
    }
    return List.copyOf(run.orders);
  }

  /** Draining lasts as long as the slowest script, and an escalation cannot wait for that. */
  private boolean timesPeople(Event.TimerFired timer) {
    var pending = run.memory.pending.byId().get(timer.id());
    return pending != null
        && run.memory.follows(RuleChange.REQUESTS_EXPIRE_WHILE_DRAINING)
        && (pending.purpose() == Purpose.GATE_REMINDER
            || pending.purpose() == Purpose.GATE_EXPIRES
            || pending.purpose() == Purpose.FORM_EXPIRES);
  }

  private void take(Event event) {
    switch (event) {
      case Event.Started started -> run.memory.start(started.semantics(), run.now);
      case Event.Continued _ -> run.startTimersAgain();
      case Event.Answered answered -> run.receivers.answered(answered.id(), answered.answer());
      case Event.Failed failed -> run.receivers.failed(failed.id(), failed.failure());
      case Event.TimerFired timer -> run.receivers.answered(timer.id(), timer);
      case Event.Decided decided -> gates.decided(decided.decision());
      case Event.Commanded commanded -> heldSteps.carryOut(commanded.command());
      case Event.SwitchLifted _ -> {
        pause.watchParent();
        locks.askAgain();
        attempts.lifted();
      }
      case Event.Switched switched -> {
        pause.turn(switched.order());
        SwitchRecord order = switched.order().body();
        if (!order.paused()
            && order.name().equals(run.reference.workflowId())
            && !order.person().name().equals(Pause.BY_CANCELLATION)) {
          heldSteps.cancellation().close();
        }
        attempts.lifted();
      }
      case Event.LockTold told -> locks.told(told.news());
      case Event.LockTaken taken -> locks.taken(taken.take().body());
      case Event.ChildEnded ended -> run.receivers.answered(ended.id(), ended);
      case Event.FormAnswered answered -> forms.take(answered.answer(), attempts::answered);
      case Event.AlertResolved resolved -> gates.alertResolved(resolved.at());
      case Event.LeaveRequested leave -> {
        run.stop(
            RunState.ABORTED,
            Text.of(
                "ending.left-as-is",
                leave.reason().equals(RunOperations.PARENT_ABORTED)
                    ? Text.of("ending.parent-aborted")
                    : Text.literal(Run.cut(leave.reason(), 300))),
            false);
        heldSteps.cancellation().close();
      }
      case Event.CancelledByParent _ -> {
        run.stop(RunState.ABORTED, Text.of("cancel.by-parent"), true);
        heldSteps.cancellation().close();
      }
      case Event.CancelledOutside cancel -> cancellation.requested(cancel.reason());
      case Event.CancelRequested cancel -> {
        cancellation.obey(cancel.reason());
        resting = false;
        fired.forEach(this::take);
        fired.clear();
      }
    }
  }

  /** Advances all steps as far as possible without another event. */
  private void go() {
    if (run.memory.started().isEmpty()) {
      return;
    }
    walker.unwinder().timed().advance();
    do {
      run.again = false;
      if (!run.memory.isEnding() && !run.paused() && guards.advancePremise(walker)) {
        gates.premiseRead();
      }
      if (!run.memory.isEnding() && advance(run.tree.root())) {
        atEnd();
      }
    } while (run.again);
    if (!run.memory.isEnding()) {
      locks.sweep();
    }
    if (run.memory.isEnding()) {
      end.leave();
    }
  }

  /**
   * Ends the run after its last step. It still fails if its outputs cannot be evaluated, or are too
   * large.
   */
  private void atEnd() {
    if (run.dryRun.begun()) {
      run.end(RunState.DONE, run.dryRun.summary(), false);
      return;
    }
    try {
      Node root = run.tree.root();
      Object outputs =
          Kept.write(
              StepBindings.evaluate(
                  run.runbook.definition().outputs(), run.scope.atEnd(root, root.frame)));
      Optional<Text> refusal = run.size.refusalOfOutputs(StepBindings.byName(outputs));
      if (refusal.isPresent()) {
        run.end(RunState.FAILED, refusal.get(), false);
        return;
      }
      run.memory.report.reachEnd(outputs);
      run.step(root)
          .result
          .markAltered(run.altered.atEnd(root, root.frame, run.runbook.definition().outputs()));
      Text message = run.dryRun.on() ? run.dryRun.summary() : Text.of("ending.all-done");
      run.end(RunState.DONE, message, false);
    } catch (RunbookException e) {
      run.end(RunState.FAILED, Text.of("ending.no-outputs", e.error().id(), e.text()), false);
    }
  }
}
