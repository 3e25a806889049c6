package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.ErrorCategory;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValuesLeft;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Decides whether a failed or lost attempt is retried, settled, approved again or given up. */
final class FailedAttempts {
  private static final int LONGEST_ANSWER = 400;
  private static final Duration FIRST_BACKOFF = Duration.ofSeconds(2);
  private static final Duration JOURNAL_AGAIN = Duration.ofSeconds(10);
  private static final Duration LONGEST_BACKOFF = Duration.ofMinutes(1);

  /** With the pauses and the time to connect, the last of these attempts fails within a minute. */
  private static final Duration FOR_A_FIRST_CONTACT = Duration.ofSeconds(12);

  private final Run run;
  private final SlowReads slowReads;
  private final Gatekeeper gates;
  private final Actions actions;
  private final LostAttempts lost;
  private final Resets resets;
  private final Standstills standstills;

  FailedAttempts(
      Run run,
      Gatekeeper gates,
      Actions actions,
      LostAttempts lost,
      Resets resets,
      Standstills standstills) {
    this.run = run;
    this.slowReads = new SlowReads(run);
    this.gates = gates;
    this.actions = actions;
    this.lost = lost;
    this.resets = resets;
    this.standstills = standstills;
  }

  void failed(Node node, CallFailure failure) {
    StepMemory step = run.step(node);
    boolean cancelled = step.calls.cancelling();
    step.calls.end();
    step.reportError(failure.code());
    step.calls.fail(failure.code());
    if (failure.hint().isPresent()) {
      step.inputs.continueFrom(failure.hint());
      if (run.tree.changes(node) && !failure.untouched()) {
        new CleanUpCalls(run).noted(node);
      }
    }
    if (slowReads.deservesRepeat(node, failure)) {
      slowReads.repeat(node);
      return;
    }
    if (failure.neverStarted()) {
      step.calls.withdraw();
      neverStarted(node);
      return;
    }
    if (!run.tree.changes(node) && !run.tree.detached(node)) {
      readFailed(node, failure);
      return;
    }
    if (failure.standstill().isPresent()) {
      Standstill by = failure.standstill().get();
      Standstills.count(step, by);
      if (run.ends.stopping(node)) {
        atRest(node, failure);
      } else {
        standstills.stopped(node, failure, by);
      }
      return;
    }
    if (failure.code() == RunbookError.JOURNAL_UNREACHABLE) {
      awaitJournal(node, failure);
      return;
    }
    // A refused change had no effect, so it is neither undone nor listed.
    boolean untouched =
        run.memory.follows(RuleChange.REFUSED_CHANGE_HAS_NOT_BEGUN)
            && failure.untouched()
            && !failure.unknown();
    if (!untouched) {
      step.tries.act();
    }
    if (failure.reset().isPresent()) {
      resets.seen(node, failure.reset().get());
      new CleanUpCalls(run).suspectEarlierExecution(node);
    }
    if (failure.unknown()) {
      boolean reset = failure.reset().isPresent();
      step.loseAttempt(
          Optional.of(failure.message().cut(LONGEST_ANSWER)).filter(_ -> !reset && !failure.lost()),
          Text.of(reset ? "attempt.after-reset" : "run.settles"));
      run.turns.watch(node);

      run.ends.rest(
          node, Purpose.SETTLE, run.facts(node).settle(), run.templates.label(node) + " · settle");

      return;
    }
    // This attempt had no effect, but an earlier one that was retried without a probe may have.
    boolean doubt = step.tries.unknown();
    boolean blind = run.facts(node).repeat() == Repeat.SAFE && !run.tree.declared(node);
    if (run.ends.stopping(node)) {
      atRest(node, failure);
      return;
    }
    // Somebody's edit does not go away, and the responder is waiting for the remaining undos.
    boolean metEdit =
        failure.code() == RunbookError.TARGET_CONFLICT && node.unwinding() && run.tree.isOneOff();
    boolean repeatable =
        failure.code().category().passing()
            || (failure.code().category() == ErrorCategory.CONFLICT && !metEdit)
            || failure.code() == RunbookError.FENCED
            || (failure.code() == RunbookError.CANCELLED && !cancelled);
    if (repeatable && staysUnreachable(node, failure)) {
      Text why =
          isNeverReached(node, failure)
              ? Text.of("execution.never-reached", failure.message())
              : Text.of(
                  "execution.cannot-start", Executions.PATIENCE.toMinutes(), failure.message());
      run.ends.fail(node, failure.code(), why, StepState.FAILED);
      return;
    }
    if (repeatable) {
      backOff(node, failure);
      return;
    }
    List<Rebinding> rebound =
        failure.code() == RunbookError.APPROVAL_STALE ? step.inputs.rebound() : List.of();
    if (!rebound.isEmpty() && node.unwinding() && !doubt) {
      step.calls.turnAway();
      step.time.dropDeadline();
      run.ends.hold(
          node,
          Hold.Kind.REBOUND,
          RunbookError.PLACE_CHANGED,
          Text.of("bound.cleanup-held", Rebinding.inWords(rebound)),
          false);
      return;
    }
    if (new ValuesLeft(run).holdIfChanged(node, failure, blind || !doubt)) {
      return;
    }
    if (failure.code() == RunbookError.APPROVAL_STALE
        && !node.aside()
        && (blind || !doubt)
        && node.gatekeeper().isPresent()) {
      if (untouched && run.memory.follows(RuleChange.APPROVED_CHANGE_IS_PREVIEWED_ONCE)) {
        step.calls.turnAway();
        step.calls.forgetFailure();
      }
      step.newGroup();
      gates.askAfterRefusal(node, failure.message(), rebound);
      return;
    }
    if (doubt) {
      doubted(node, failure);
    } else if (failure.code() == RunbookError.STEP_LATE) {
      run.ends.late(node, failure.message());
    } else {
      run.ends.fail(node, failure);
    }
  }

  /** Throttling is not an outage, and a read with {@code until} may expect its host to be down. */
  private boolean staysUnreachable(Node node, CallFailure failure) {
    StepMemory step = run.step(node);
    boolean counts =
        run.memory.follows(RuleChange.UNREACHABLE_PLACE_FAILS_EARLY)
            && run.tree.script(node)
            && node.action().until().isEmpty()
            && failure.code().category() != ErrorCategory.THROTTLED;
    if (!counts) {
      step.calls.forgetOutage();
    }
    Duration patience =
        counts && isNeverReached(node, failure) ? FOR_A_FIRST_CONTACT : Executions.PATIENCE;
    return counts && !run.now.isBefore(step.calls.unreachable(run.now).plus(patience));
  }

  /** A host that the run has reached before may be rebooting, and gets more time. */
  private boolean isNeverReached(Node node, CallFailure failure) {
    Object host = run.step(node).inputs.values().get("host");
    return failure.code() == RunbookError.TARGET_UNSENT
        && host != null
        && run.memory.steps().values().stream()
            .noneMatch(it ->
                (it.tries.began() || it.mayHaveChanged())
                    && host.equals(it.inputs.values().get("host")));
  }

  /** An unassigned manual task has an unknown outcome only after a reset. */
  void notAssigned(Node node, CallFailure failure) {
    if (failure.reset().isPresent()) {
      failed(node, failure);
    } else {
      run.ends.fail(node, failure);
    }
  }

  /**
   * Handles a responder's retry of a lost attempt. If its repeat was refused for a stale approval,
   * approvers are asked first. The step keeps its token, and its outcome stays unknown.
   */
  void repeatOrdered(Node node) {
    StepMemory step = run.step(node);
    Repeat repeat = run.facts(node).repeat();
    Optional<Node> gate = node.gatekeeper().filter(_ -> !node.aside());
    if (run.inDoubt(node)
        && (repeat == Repeat.SAFE || repeat == Repeat.TOKEN)
        && step.calls.failure().equals(Optional.of(RunbookError.APPROVAL_STALE))
        && gate.isPresent()) {
      step.time.dropDeadline();
      gates.ask(
          gate.get(),
          node,
          List.of(Text.of("approval.repeat-in-doubt", run.templates.label(node))));
    } else {
      lost.ordered(node);
    }
  }

  /** As in a pause, the attempt does not count and the step's timeout is suspended. */
  private void awaitJournal(Node node, CallFailure failure) {
    StepMemory step = run.step(node);
    step.calls.turnAway();
    if (run.ends.stopping(node)) {
      atRest(node, failure);
      return;
    }
    if (step.calls.inGroup() == 0) {
      step.time.dropDeadline();
    }
    step.time.suspend(run.now, step.time.standstill());
    run.ends.rest(node, Purpose.BACKOFF, JOURNAL_AGAIN, run.templates.label(node) + " · journal");
    step.say(Run.cut(failure.withCode(), 300));
  }

  /**
   * Handles an attempt that changed nothing while the step is stopping. An earlier attempt may
   * still have made the change.
   */
  private void atRest(Node node, CallFailure failure) {
    if (run.step(node).tries.unknown() && run.facts(node).repeat() != Repeat.SAFE) {
      lost.askWhatHappened(node, Text.of("attempt.lost"));
    } else {
      run.ends.interrupted(node, failure.message());
    }
  }

  /** Handles a permanent failure while the outcome of an earlier attempt is still unknown. */
  private void doubted(Node node, CallFailure failure) {
    Text why = Text.of("attempt.lost-then-failed", failure.code().id(), failure.message());
    if (run.memory.follows(RuleChange.LOST_ATTEMPT_IS_ALWAYS_ASKED_ABOUT)
        || (!node.aside() && node.step.head().onFailure() == OnFailure.HOLD)) {
      lost.askWhatHappened(node, why);
    } else {
      run.ends.fail(node, failure.code(), why, StepState.UNKNOWN);
    }
  }

  private void neverStarted(Node node) {
    StepMemory step = run.step(node);
    if (run.ends.stopping(node) && run.inDoubt(node)) {
      lost.askWhatHappened(node, Text.of("attempt.lost"));
      return;
    }
    if (run.ends.stopping(node)) {
      run.ends.interrupted(node, Text.of("attempt.never-started"));
      return;
    }
    boolean expired = step.time.isUp(run.now);
    if (expired
        && step.tries.unknown()
        && run.memory.follows(RuleChange.DELAYED_REPEAT_STAYS_IN_DOUBT)) {
      lost.askWhatHappened(
          node,
          Text.of(
              "attempt.lost-then-failed",
              RunbookError.NO_WORKER.id(),
              Text.of("attempt.no-worker")));
      return;
    }
    if (expired) {
      run.ends.fail(
          node, RunbookError.NO_WORKER, Text.of("attempt.no-worker"), StepState.TIMED_OUT);
      return;
    }
    if (tokenExpired(node)) {
      lost.settled(node);
    } else if (step.calls.inGroup() > 0) {
      actions.attempt(node);
    } else {
      step.enter();
    }
  }

  /** Whether the target may have forgotten a lost attempt's token while its repeat was waiting. */
  private boolean tokenExpired(Node node) {
    return run.inDoubt(node)
        && run.facts(node).repeat() == Repeat.TOKEN
        && !run.calls.remembered(node, run.step(node));
  }

  private void readFailed(Node node, CallFailure failure) {
    boolean again =
        failure.lost()
            || failure.code().category().passing()
            || failure.code().category() == ErrorCategory.CONFLICT
            || failure.code().category() == ErrorCategory.UNKNOWN_OUTCOME
            || failure.code() == RunbookError.CANCELLED;
    if (again) {
      backOff(node, failure);
    } else {
      run.ends.fail(node, failure);
    }
  }

  private void backOff(Node node, CallFailure failure) {
    StepMemory step = run.step(node);
    Duration pause =
        FIRST_BACKOFF.multipliedBy(1L << Math.min(5, Math.max(0, step.calls.inGroup() - 1)));
    pause = pause.compareTo(LONGEST_BACKOFF) > 0 ? LONGEST_BACKOFF : pause;
    Duration asked = failure.delay().orElse(Duration.ZERO);
    pause = asked.compareTo(pause) > 0 ? asked : pause;
    Instant deadline = step.time.deadline().orElse(run.now);
    if (run.now.plus(pause).isAfter(deadline)) {
      if (step.tries.unknown()) {
        doubted(node, failure);
      } else {
        run.ends.late(node, failure.message());
      }
      return;
    }
    run.ends.rest(
        node,
        Purpose.BACKOFF,
        pause,
        run.templates.label(node) + " · attempt " + (step.calls.total() + 1));
    step.say(Run.cut(Text.of("run.again", failure.withCode()), 300));
  }

  void rested(Node node) {
    StepMemory step = run.step(node);
    if (tokenExpired(node)) {
      lost.settled(node);
    } else if (step.error().filter(c -> c.category() == ErrorCategory.CONFLICT).isPresent()
        && run.tree.changes(node)) {
      // The target changed concurrently, so check the approval again before retrying.
      step.enter();
    } else {
      actions.attempt(node);
    }
  }
}
