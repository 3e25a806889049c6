package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.CallBindings;
import dev.tasuki.workflows.interpreter.context.LeftOpenWarnings;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Receivers;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.ExecutionMemory;
import dev.tasuki.workflows.interpreter.state.PendingCalls.Pending;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Runs a script or a workflow (repeat class {@code attach}) from its reservation to its result. The
 * reservation is in the history before the start is sent, and is started at most once. If the start
 * call is lost, following the reservation reveals the outcome.
 *
 * <p>Following changes nothing, so no pause or expired approval blocks it. The step stays in the
 * phase {@code Acting} throughout, even between two calls.
 */
final class Executions {
  /** Responders are asked once an execution has been unreachable or overdue for this long. */
  static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);
  private static final int MOST_FAILURES = 3;

  private final Run run;
  private final ExecutionCalls calls;
  private final CleanUpCalls cleanUps;
  private final ActionResults results;
  private final FailedAttempts failed;
  private final Standstills standstills;
  private final Previews previews;

  Executions(
      Run run,
      ActionResults results,
      FailedAttempts failed,
      Standstills standstills,
      Previews previews) {
    this.previews = previews;
    this.run = run;
    this.calls = new ExecutionCalls(run);
    this.cleanUps = new CleanUpCalls(run);
    this.results = results;
    this.failed = failed;
    this.standstills = standstills;
  }

  void reserved(Node node, Execution.Reserved reservation) {
    StepMemory step = run.step(node);
    cleanUps.reserved(calls.call(node, Execution.Stage.OPEN));
    cleanUps.ruleOutEarlierExecution(node);
    step.detached.reserved(reservation);
    if (run.ends.stopping(node)) {
      calls.release(node, Execution.Stage.OPEN);
      run.ends.stopped(node, Text.of("execution.never-began"));
    } else if (run.paused()) {
      calls.release(node, Execution.Stage.OPEN);
      step.calls.turnAway();
      standstills.stopped(node, run.pause().orElseThrow());
    } else if (run.turns.defer(node)) {
      calls.release(node, Execution.Stage.OPEN);
      step.calls.turnAway();
    } else {
      calls.start(node);
    }
  }

  void notReserved(Node node, CallFailure reported) {
    CallFailure failure = new CallBindings(run).take(node, reported);
    boolean refused =
        failure.untouched()
            || failure.reset().isPresent()
            || failure.code() == RunbookError.SCRIPT_RUNNING;
    if (!failure.neverStarted() && !refused) {
      cleanUps.notReserved(node, calls.call(node, Execution.Stage.OPEN));
    }
    run.step(node).detached.release();
    if (failure.code() == RunbookError.SCRIPT_RUNNING) {
      previews.use(node);
      run.step(node).tries.act();
      cleanUps.suspectEarlierExecution(node);
      run.ends.askWhatHappened(node, failure.message());
    } else {
      neverBegan(node, failure);
    }
  }

  void started(Node node, ActionAnswer answer) {
    run.step(node).inputs.reach(answer.reached());
    calls.execution(node).startConfirmed = true;
    run.step(node).calls.forgetOutage();
    follow(node);
  }

  void startFailed(Node node, CallFailure reported) {
    CallFailure failure = new CallBindings(run).take(node, reported);
    run.step(node).resets.failed(failure);
    if (failure.neverStarted() || (failure.untouched() && !failure.unknown())) {
      calls.release(node, Execution.Stage.OPEN);
      neverBegan(node, failure);
    } else {
      calls.execution(node).startFailure = Optional.of(failure);
      follow(node);
    }
  }

  /** Handles a failure after which it is certain that this execution has not begun. */
  private void neverBegan(Node node, CallFailure failure) {
    if (failure.code() == RunbookError.PREVIEW_NEEDS_APPROVAL
        && previews.askForApproval(node, failure.message())) {
      return;
    }
    if (failure.neverStarted() || failure.reset().isPresent()) {
      failed.failed(node, failure);
    } else if (failure.code() == RunbookError.INTERNAL_ERROR) {
      run.ends.fail(node, failure);
    } else if (failure.unknown()) {
      tryAgain(node, failure.message());
    } else {
      failed.failed(node, failure.withoutEffect());
    }
  }

  private void tryAgain(Node node, Text why) {
    failed.failed(node, CallFailure.refused(RunbookError.TARGET_TRANSIENT, why));
  }

  void follow(Node node) {
    ExecutionMemory execution = calls.execution(node);
    if (execution.deadline.isEmpty()) {
      execution.deadline = Optional.of(run.now.plus(execution.limit));
    }
    if (!execution.stopping
        && (run.step(node).calls.cancelling() || calls.timeLeft(node).isZero())) {
      execution.stopping = true;
      execution.failures = 0;
    }
    run.step(node).detached.linkTo(execution.reservation);
    calls.follow(node);
  }

  /** A responder's retry never starts a second execution beside one that may be running. */
  void attachAgain(Node node) {
    StepMemory step = run.step(node);
    step.tries.stopDoubting();
    step.clearError();
    forgetFailures(node);
    follow(node);
  }

  private void forgetFailures(Node node) {
    ExecutionMemory execution = calls.execution(node);
    execution.failures = 0;
    execution.unreachableSince = Optional.empty();
  }

  void followed(Node node, ExecutionReport report) {
    StepMemory step = run.step(node);
    ExecutionMemory execution = calls.execution(node);
    if (!(report instanceof ExecutionReport.Running)) {
      calls.release(node, Execution.Stage.OVER);
      if (!(report instanceof ExecutionReport.NeverBegan)) {
        step.detached.ended(execution);
      }
    }
    if (report instanceof ExecutionReport.NeverBegan) {
      step.detached.linkTo(step.detached.lastExecution());
    } else {
      step.tries.act();
      previews.use(node);
    }
    switch (report) {
      case ExecutionReport.Running running -> running(node, execution, running);
      case ExecutionReport.Succeeded succeeded -> {
        succeeded.note().ifPresent(run::note);
        results.answered(node, succeeded.answer());
      }
      case ExecutionReport.Failed it -> {
        step.tries.fail();
        step.calls.fail(RunbookError.SCRIPT_FAILED);
        it.reported().ifPresent(answer -> run.undoValues.failedAfter(node, answer));
        if (run.ends.stopping(node)) {
          run.ends.stopped(node, it.why());
        } else if (!previews.renewAfterFailure(node, it.why())) {
          run.ends.fail(node, RunbookError.SCRIPT_FAILED, it.why(), StepState.FAILED);
        }
      }
      case ExecutionReport.Stopped it -> stopped(node, execution, it.why());
      case ExecutionReport.NeverBegan _ when execution.seenRunning ->
          lost(node, execution, Text.of("execution.forgotten"));
      case ExecutionReport.NeverBegan _ ->
          execution.startFailure.ifPresentOrElse(
              failure -> neverBegan(node, failure),
              () -> tryAgain(node, Text.of("execution.never-began")));
      case ExecutionReport.Lost it -> lost(node, execution, it.why());
    }
  }

  /** A workflow can ignore cancellation. The run gives up {@link #PATIENCE} after the deadline. */
  private void running(Node node, ExecutionMemory execution, ExecutionReport.Running report) {
    execution.seenRunning = true;
    execution.reservation = report.reservation().or(() -> execution.reservation);
    forgetFailures(node);
    if (execution.stopping && !run.now.isBefore(execution.deadline.orElseThrow().plus(PATIENCE))) {
      giveUp(
          node,
          CallFailure.reported(RunbookError.SCRIPT_RUNNING, Text.of("execution.ignores-stop")));
      return;
    }
    run.step(node).say(report.line().orElse(Text.EMPTY));
    followAfter(node, report.pause());
  }

  private void stopped(Node node, ExecutionMemory execution, Text why) {
    StepMemory step = run.step(node);
    if (run.ends.stopping(node)) {
      run.ends.stopped(node, why);
    } else if (node.action().until().isPresent() && step.result.output().isPresent()) {
      run.ends.late(node, WaitStatus.atDeadline(run, node));
    } else {
      step.time.limitTo(execution.deadline.orElseThrow());
      run.ends.late(node, why);
    }
  }

  private void lost(Node node, ExecutionMemory execution, Text why) {
    if (!run.tree.changes(node)) {
      tryAgain(node, why);
      return;
    }
    failed.failed(
        node,
        execution
            .startFailure
            .filter(failure -> failure.reset().isPresent())
            .orElseGet(() -> CallFailure.reported(RunbookError.OUTCOME_UNKNOWN, why)));
  }

  void notFollowed(Node node, CallFailure failure) {
    ExecutionMemory execution = calls.execution(node);
    boolean workerGone =
        failure.lost()
            || failure.neverStarted()
            || failure.code() == RunbookError.CANCELLED
            || failure.code() == RunbookError.FENCED;
    boolean passing =
        failure.code().category().passing() || failure.code() == RunbookError.OUTCOME_UNKNOWN;
    boolean throttled =
        failure.code() == RunbookError.TARGET_THROTTLED
            && run.memory.follows(RuleChange.NOTHING_IS_LEFT_OPEN);
    if ((execution.stopping && !throttled) || !(workerGone || passing)) {
      execution.failures++;
    }
    Instant since = workerGone ? run.now : execution.unreachableSince.orElse(run.now);
    execution.unreachableSince = Optional.of(since).filter(_ -> !workerGone);
    boolean hopeless =
        execution.failures >= MOST_FAILURES || !run.now.isBefore(since.plus(PATIENCE));
    if (hopeless && !stopIsDue(node)) {
      giveUp(node, failure);
      return;
    }
    if (!workerGone) {
      run.step(node).say(Run.cut(Text.of("execution.attaching", failure.withCode()), 300));
    }
    followAfter(node, workerGone ? Duration.ZERO : AFTER_FAILURE);
  }

  private void giveUp(Node node, CallFailure failure) {
    if (!run.tree.changes(node)) {
      calls.release(node, Execution.Stage.STOPPING);
      run.ends.fail(node, failure);
      return;
    }
    // Newer rules warn only if the release fails too. Until then, the hold reports the problem.
    if (calls.execution(node).stopping && !run.memory.follows(RuleChange.NOTHING_IS_LEFT_OPEN)) {
      run.note(Text.of("execution.not-stopped", run.templates.label(node), failure.message()));
    }
    run.step(node).tries.act();
    previews.use(node);
    run.ends.askWhatHappened(node, Text.of("execution.out-of-reach", failure.withCode()));
  }

  /** Replaces the step's warning that its work may still be running. */
  void stoppedAtLast(Receivers.Returned release) {
    if (run.memory.follows(RuleChange.NOTHING_IS_LEFT_OPEN)) {
      run.tree
          .find(release.subject())
          .map(run::step)
          .filter(step -> step.tries.unknown())
          .ifPresent(step -> step.say(Text.of("execution.stopped-at-last")));
    }
  }

  void notStopped(Receivers.Returned release, CallFailure failure) {
    if (run.memory.follows(RuleChange.NOTHING_IS_LEFT_OPEN)) {
      Node node = run.tree.find(release.subject()).orElseGet(run.tree::root);
      new LeftOpenWarnings(run)
          .report(
              release.subject(),
              node,
              Text.of("left-open.execution", run.templates.label(node)),
              failure);
    } else {
      run.note(Text.of("execution.not-stopped", release.subject(), failure.message()));
    }
  }

  private boolean stopIsDue(Node node) {
    return run.step(node).calls.cancelling() && !calls.execution(node).stopping;
  }

  /** Uses a timer even for a zero delay, because a run can continue as new only between calls. */
  private void followAfter(Node node, Duration pause) {
    if (stopIsDue(node)) {
      follow(node);
      return;
    }
    Duration left = calls.timeLeft(node);
    boolean cut = !calls.execution(node).stopping && left.compareTo(pause) < 0;
    String summary = run.templates.label(node) + " · follow again";
    run.step(node).act(run.timer(node.path, Purpose.FOLLOW_AGAIN, cut ? left : pause, summary));
  }

  /** Interrupts the pending call or timer, so that the next call can stop the execution. */
  void interrupt(Node node, String pending) {
    if (isTimer(pending)) {
      run.dropTimer(pending);
      follow(node);
    } else if (!calls.execution(node).stopping) {
      run.orders.add(new RunOrder.CancelCall(pending));
    }
  }

  /** Stops a read whose result is no longer needed. */
  void drop(Node node, String pending) {
    if (isTimer(pending)) {
      run.dropTimer(pending);
    } else {
      run.dropCall(pending);
    }
    if (calls.execution(node).reservation.isEmpty()) {
      cleanUps.notReserved(node, calls.call(node, Execution.Stage.OPEN));
    }
    calls.release(node, Execution.Stage.STOPPING);
  }

  private boolean isTimer(String pending) {
    return run.memory.pending.find(pending).flatMap(Pending::due).isPresent();
  }

  /** Releases abandoned executions, and stops those that no responder has confirmed as done. */
  void releaseAbandoned() {
    run.tree.inOrder(run.memory.steps(), Executions::isAbandoned).forEach(this::releaseIfAbandoned);
  }

  void releaseIfAbandoned(Node node) {
    StepMemory step = run.step(node);
    if (isAbandoned(step)) {
      calls.release(
          node, step.state() == StepState.DONE ? Execution.Stage.OPEN : Execution.Stage.STOPPING);
    }
  }

  private static boolean isAbandoned(StepMemory step) {
    return step.detached.execution().isPresent() && !(step.phase() instanceof StepPhase.Acting);
  }
}
