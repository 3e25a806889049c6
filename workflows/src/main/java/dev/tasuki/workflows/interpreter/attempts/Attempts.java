package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.EvidenceReference;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.CallBindings;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Receivers;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.forms.Forms;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.guards.Guards;
import dev.tasuki.workflows.interpreter.locks.Locks;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.Optional;

/** Runs action steps, and resumes those that were interrupted, paused or frozen. */
public final class Attempts {
  public final Previews previews;
  private final Run run;
  private final Standstills standstills;
  private final Actions actions;
  private final ActionResults results;
  private final Resets resets;
  private final LostAttempts lost;
  private final FailedAttempts failedAttempts;
  private final Executions executions;
  private final CleanUpCalls cleanUps;

  public Attempts(Run run, Gatekeeper gates, Guards guards, Locks locks, Forms forms) {
    this.run = run;
    this.standstills = new Standstills(run);
    this.previews = new Previews(run, gates);
    this.actions = new Actions(run, gates, guards, locks, forms, standstills, previews);
    this.results = new ActionResults(run);
    this.resets = new Resets(run, gates, locks);
    this.lost = new LostAttempts(run, actions, results, resets, previews);
    this.failedAttempts = new FailedAttempts(run, gates, actions, lost, resets, standstills);
    this.executions = new Executions(run, results, failedAttempts, standstills, previews);
    this.cleanUps = new CleanUpCalls(run);
    Receivers on = run.receivers;
    on.callAbout(
        Purpose.CLEAN_UP,
        Object.class,
        (call, _) -> cleanUps.answered(call.subject()),
        (call, failure) -> cleanUps.failed(call.subject(), failure));
    on.call(
        Purpose.RESERVE, Execution.Reserved.class, executions::reserved, executions::notReserved);
    on.call(Purpose.START, ActionAnswer.class, executions::started, executions::startFailed);
    on.call(Purpose.FOLLOW, ExecutionReport.class, executions::followed, executions::notFollowed);
    on.timer(Purpose.FOLLOW_AGAIN, executions::follow);
    on.callAbout(
        Purpose.RELEASE,
        Object.class,
        (_, _) -> {},
        (call, failure) ->
            run.note(Text.of("execution.not-released", call.subject(), failure.message())));
    on.callAbout(
        Purpose.STOP_AND_RELEASE,
        Object.class,
        (call, _) -> executions.stoppedAtLast(call),
        executions::notStopped);
    on.call(Purpose.LOOK, Look.class, actions::looked, run.ends::fail);
    on.call(
        Purpose.RESET_CHECK,
        Look.class,
        (node, _) -> actions.assign(node),
        failedAttempts::notAssigned);
    on.call(
        Purpose.ATTEMPT,
        ActionAnswer.class,
        results::answered,
        (node, failure) -> {
          run.step(node).resets.failed(failure);
          failedAttempts.failed(node, new CallBindings(run).take(node, failure));
        });
    on.call(Purpose.EVIDENCE, EvidenceReference.class, results::sealed, results::notSealed);
    on.timer(
        Purpose.BACKOFF,
        node -> {
          if (run.step(node).error().equals(Optional.of(RunbookError.JOURNAL_UNREACHABLE))) {
            goOn(node);
          } else {
            failedAttempts.rested(node);
          }
        });
    on.timer(Purpose.BETWEEN_TRIES, failedAttempts::rested);
    on.timer(
        Purpose.SETTLE,
        node -> {
          // The lost request may have taken effect after the first cleanup.
          cleanUps.noted(node);
          lost.settled(node);
        });
    on.call(Purpose.PROBE, ProbeAnswer.class, lost::probed, lost::probeFailed);
    on.call(Purpose.OWN_PROBE, ActionAnswer.class, lost::ownProbed, lost::probeFailed);
    // The result is ignored: a separate event reports when a pause or freeze is lifted.
    on.call(Purpose.SWITCHES, Object.class, (_, _) -> {}, standstills::notHeard);
    on.timer(Purpose.FREEZE_ENDS, this::freezeEnded);
  }

  public void enter(Node node) {
    actions.enter(node);
  }

  public void attempt(Node node) {
    actions.attempt(node);
  }

  public void answered(Node node, ActionAnswer answer) {
    results.answered(node, answer);
  }

  public void repeatLost(Node node) {
    if (run.step(node).detached.execution().isPresent()) {
      executions.attachAgain(node);
    } else {
      failedAttempts.repeatOrdered(node);
    }
  }

  /** Asks a change or a child run in flight to stop. Its outcome is still awaited. */
  public void interrupt(Node node, String call) {
    if (run.tree.detached(node)) {
      executions.interrupt(node, call);
    } else {
      run.orders.add(new RunOrder.CancelCall(call));
    }
  }

  /** Stops a read in flight, and forgets it. */
  public void drop(Node node, String call) {
    if (run.tree.detached(node)) {
      executions.drop(node, call);
    } else {
      run.dropCall(call);
    }
  }

  public void releaseAbandoned() {
    executions.releaseAbandoned();
  }

  /** Call it before an ended step begins again, since its release needs the inputs that it had. */
  public void releaseIfAbandoned(Node node) {
    if (run.memory.follows(RuleChange.RESTART_RELEASES_THE_LAST_EXECUTION)) {
      executions.releaseIfAbandoned(node);
    }
  }

  public void acknowledgeReset(Node node) {
    resets.acknowledged(node);
  }

  public void sealAgain(Node node) {
    results.sealAgain(node);
  }

  /** The change that a retry restarts after the read that waited for it has given up. */
  public Optional<Node> changeToRepeat(Node reader) {
    return GivenUp.change(run, reader);
  }

  /** Stops a paused or frozen step, and returns whether it has stopped. */
  public boolean cancel(Node node) {
    return standstills.cancel(node);
  }

  public void forgetFreeze(String path) {
    standstills.forget(path);
  }

  /**
   * Retries all blocked steps after a pause or freeze is lifted. Handlers refuse those that are
   * still blocked.
   */
  public void lifted() {
    if (!run.paused()) {
      standstills.released().forEach(this::goOn);
    }
  }

  private void freezeEnded(Node node) {
    if (Standstills.stands(run.step(node))) {
      goOn(node);
    }
  }

  /** Resumes a step that was blocked by a pause, a freeze or an unreachable journal. */
  public void goOn(Node node) {
    StepMemory step = run.step(node);
    standstills.forget(node.path);
    boolean midway = standstills.resume(step);
    if (step.tries.unknown()) {
      lost.settled(node);
    } else if (midway || step.calls.inGroup() > 0) {
      actions.attempt(node);
    } else {
      // Re-enter the step: its approval may have expired, or the target may have changed.
      step.enter();
    }
  }

  public void startDueCleanUps() {
    cleanUps.startDue();
  }

  public void startLastCleanUps() {
    cleanUps.startLast();
  }

  public boolean cleanUpsDelayUndo() {
    return cleanUps.delayUndo();
  }
}
