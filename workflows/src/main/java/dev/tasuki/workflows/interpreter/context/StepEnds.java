package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.systems.LongOperations;
import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Fails, holds and stops steps. */
public final class StepEnds {
  /** Leaves room in a result for the sentence about failed reads. */
  private static final int LONGEST_FINDING = 940;

  private final Run run;
  private final WaysOn ways;

  StepEnds(Run run) {
    this.run = run;
    this.ways = new WaysOn(run);
  }

  /** Ends a step that has stopped, or rewinds it if the run may still resume it. */
  public void stopped(Node node, Text detail) {
    StepMemory step = run.step(node);
    step.tries.stopDoubting();
    if (node.aside() || run.memory.isEnding()) {
      run.over(node, step.tries.began() ? StepState.FAILED : StepState.NOT_RUN, detail);
      return;
    }
    run.undoValues.beforeAnotherChange(node);
    step.backToStart();
    step.say(Run.cut(detail, 300));
    step.holds.close();
    step.newGroup();
  }

  /** Ends a step that was interrupted, unless an undo has to wait for its target. */
  public void interrupted(Node node, Text detail) {
    if (!holdIfStillWorking(node)) {
      stopped(node, detail);
    }
  }

  /** Holds the step, and returns true, if an undo could overlap its unfinished long operation. */
  public boolean holdIfStillWorking(Node node) {
    boolean working =
        run.memory.follows(RuleChange.NOTHING_IS_LEFT_OPEN)
            && run.step(node).tries.unknown()
            && node.step instanceof Step.Action action
            && LongOperations.include(action.action())
            && (!run.memory.endsWithoutRollback() || run.memory.restoresInTheEnd());
    if (working) {
      holdUnknown(node, Text.of("left-open.still-working"));
    }
    return working;
  }

  public void late(Node node, Text because) {
    Optional<Until> until = node.action().until();
    Text late =
        run.step(node)
            .time
            .deadline()
            .map(by ->
                unattended() ? Text.of("diagnosis.step-late", by) : Text.of("run.late.plain", by))
            .orElse(Text.of("step.late"));
    Text why =
        withLastSaid(because.isEmpty() ? late : Text.join(": ", late, because), run.step(node));
    // If there was no response at all, the read has failed; the `until` has not timed out.
    if (until.isPresent() && !node.aside() && run.step(node).result.output().isPresent()) {
      OnTimeout written = until.get().onTimeout();
      switch (written == OnTimeout.CONTINUE || run.dropped.tolerates(node)
          ? OnTimeout.CONTINUE
          : written) {
        case HOLD -> hold(node, Hold.Kind.STEP, RunbookError.STEP_LATE, why, false);
        case CONTINUE -> run.over(node, StepState.TIMED_OUT, why);
        case UNDO -> {
          run.over(node, StepState.TIMED_OUT, why);
          run.end(RunState.FAILED, Text.join(": ", run.templates.label(node), why), true);
        }
      }
      return;
    }
    fail(node, RunbookError.STEP_LATE, why, StepState.TIMED_OUT);
  }

  /** Appends the last progress message, such as which pods a disruption budget protected. */
  public static Text withLastSaid(Text why, StepMemory step) {
    return step.inputs
        .hint()
        .flatMap(LiveLine::in)
        .map(line -> Text.of("step.last-said", why, Run.cut(line, 500)))
        .orElse(why);
  }

  public void fail(Node node, RunbookException e) {
    fail(node, e.error(), e.text(), StepState.FAILED);
  }

  public void fail(Node node, CallFailure failure) {
    fail(node, failure.code(), failure.message(), StepState.FAILED);
  }

  /** Fails a step permanently, and applies its {@code on-failure}. */
  public void fail(Node node, RunbookError code, Text why, StepState state) {
    run.begin(node);
    run.step(node).reportError(code);
    if (run.inDoubt(node)) {
      askWhatHappened(node, Text.of("attempt.lost-then-failed", code.id(), why));
      return;
    }
    Text coded = Text.join(" ", code.id(), why);
    if (node.aside()) {
      run.over(node, state, coded);
      return;
    }
    switch (state == StepState.UNKNOWN ? node.step.head().onFailure() : afterFailure(node)) {
      case HOLD -> hold(node, Hold.Kind.STEP, code, why, false);
      case CONTINUE -> run.over(node, state, coded);
      case UNDO -> {
        run.over(node, state, coded);
        run.end(RunState.FAILED, Text.join(": ", run.templates.label(node), coded), true);
      }
    }
  }

  /**
   * What follows a certain failure: the step's {@code on-failure}, unless its loop tolerates it.
   */
  public OnFailure afterFailure(Node node) {
    OnFailure written = node.step.head().onFailure();
    return written == OnFailure.CONTINUE || run.dropped.tolerates(node)
        ? OnFailure.CONTINUE
        : written;
  }

  public void rest(Node node, Purpose purpose, Duration pause, String summary) {
    StepMemory step = run.step(node);
    step.rest(run.timer(node.path, purpose, pause, summary), purpose);
  }

  /** Holds the step until a responder decides how to continue. */
  public void hold(Node node, Hold.Kind kind, RunbookError code, Text why, boolean outcomeUnknown) {
    boolean unknown = outcomeUnknown || run.inDoubt(node);
    if (run.dryRun.on()) {
      // A dry run never waits for responders; it reports the problem and ends.
      run.over(node, StepState.FAILED, why);
      run.end(RunState.FAILED, Text.of("dry-run.stops", run.templates.label(node), why), true);
      return;
    }
    if (endsInstead(node, unknown)) {
      endDiagnosis(node, code, why);
      return;
    }
    StepMemory step = run.step(node);
    step.say(Run.cut(why, 500));
    if (kind != Hold.Kind.FREEZE) {
      run.memory.responders.attend();
    }
    Text shown = Run.cut(why, 1000);
    run.hold(
        node,
        new Hold(
            step.holds.count() + 1,
            kind,
            code,
            shown,
            unknown,
            ways.of(node, kind, unknown, stopping(node) || cannotResume(node, kind)),
            run.now));
    run.readPremise();
  }

  /**
   * A step that has ended is asked about if its work could not be stopped. No walk would reach it
   * after a retry. If it has failed in a {@code finally}, the rollback offers one later.
   */
  private boolean cannotResume(Node node, Hold.Kind kind) {
    return kind == Hold.Kind.UNKNOWN
        && run.step(node).over()
        && run.memory.isEnding()
        && run.memory.follows(RuleChange.ENDED_FINALLY_IS_ONLY_CONFIRMED);
  }

  /** An unknown outcome or a failed cleanup needs a responder, even in an unattended run. */
  private boolean endsInstead(Node node, boolean unknown) {
    return unattended() && !unknown && !node.aside();
  }

  private boolean unattended() {
    return run.memory.follows(RuleChange.AUTOMATIC_DIAGNOSES_END)
        && run.start.body().diagnosesUnattended();
  }

  /**
   * Returns the run's result. An automatic diagnosis adds the number of failed reads, after the
   * cause if it found one. "Not found" and an unconfigured optional system are not counted.
   */
  public Text result(RunMemory.Ending ending) {
    if (!unattended() || !ending.outcome().good()) {
      return ending.messageText();
    }
    long unread =
        run.memory.steps().entrySet().stream()
            .filter(it ->
                List.of(StepState.FAILED, StepState.TIMED_OUT).contains(it.getValue().state()))
            .filter(it ->
                it.getValue()
                    .error()
                    .filter(code -> code != RunbookError.TARGET_NOT_FOUND)
                    .filter(code -> code != RunbookError.TARGET_UNCONFIGURED)
                    .isPresent())
            .flatMap(it -> run.tree.find(it.getKey()).stream())
            .filter(node -> node.step instanceof Step.Action)
            .count();
    Text said = ending.messageText();
    if (unread == 0) {
      return said;
    }
    Text gaps = Text.of("diagnosis.reads-failed", unread);
    if (said.isEmpty()) {
      return gaps;
    }
    return run.memory.report.knowsCause()
        ? Run.cut(said, LONGEST_FINDING).followedBy(gaps)
        : Text.join(" ", gaps, said);
  }

  /** Never reports success, because a missing object does not show that the service is healthy. */
  private void endDiagnosis(Node node, RunbookError code, Text why) {
    run.leaveInside(node);
    run.over(node, StepState.FAILED, why);
    if (code == RunbookError.ASSERT_FAILED) {
      run.end(RunState.REFUSED, why, true);
    } else {
      run.end(RunState.FAILED, Text.of("diagnosis.stopped", why), true);
    }
  }

  /** Whether the step must stop, because the run is ending or an enclosing group has timed out. */
  public boolean stopping(Node node) {
    if (node.unwinding()) {
      return run.memory.leaves()
          || (run.memory.follows(RuleChange.CLEANUP_STOPS_AT_ITS_TIMEOUT)
              && node.outwards().stream()
                  .anyMatch(it -> it.unwinding() && run.step(it).inside.late()));
    }
    return run.memory.isEnding() || timeIsUp(node);
  }

  private boolean timeIsUp(Node node) {
    return run.step(node).inside.late() || node.around().map(this::timeIsUp).orElse(false);
  }

  /** Asks whether a change happened. An optional notification ends as unknown instead. */
  public void holdUnknown(Node node, Text why) {
    if (isOptionalNotification(node)) {
      leaveUnknown(node);
    } else {
      hold(node, Hold.Kind.UNKNOWN, RunbookError.OUTCOME_UNKNOWN, why, true);
    }
  }

  boolean isOptionalNotification(Node node) {
    return run.memory.follows(RuleChange.UNKNOWN_NOTIFICATION_HOLDS_NOTHING)
        && node.step instanceof Step.Action
        && node.step.head().onFailure() == OnFailure.CONTINUE
        && run.facts(node).onlyNotifies();
  }

  /** Shows only the last failure's code, since its message may wrongly say nothing was done. */
  private void leaveUnknown(Node node) {
    StepMemory step = run.step(node);
    Text unknown =
        Text.of(
            "notification.unknown",
            run.templates.label(node),
            step.calls.failure().orElse(RunbookError.OUTCOME_UNKNOWN).id());
    step.tries.stopDoubting();
    step.tries.act();
    step.reportError(RunbookError.OUTCOME_UNKNOWN);
    run.note(unknown);
    run.over(node, StepState.UNKNOWN, unknown);
  }

  public void askWhatHappened(Node node, Text because) {
    holdUnknown(node, Text.of("run.unknown", run.templates.label(node), because));
  }
}
