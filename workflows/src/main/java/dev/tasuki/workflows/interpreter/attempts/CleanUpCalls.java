package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.LeftOpenWarnings;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Outbox;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepTree;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.state.CleanUpMemory;
import dev.tasuki.workflows.interpreter.state.CleanUpMemory.Stage;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Schedules the calls that close, stop or remove what an attempt has {@link LeftOpen}. Any worker
 * can run them, and no pause, hold or {@code abort --leave} blocks them. Each item is at a {@link
 * Stage}, and has at most one call under way.
 *
 * <pre>
 *   remember        startDue           failed: no worker
 *   -------► NONE ----------► FIRST --------------------► PATIENT
 *             |                 |                            |
 *             +-----------------+---- startLast -------------+--► LAST
 * </pre>
 *
 * <p>An item is closed, and so forgotten, when a call is answered, a later attempt succeeds, or a
 * responder confirms the step. A failed call leaves it at its stage, with a warning. Another failed
 * attempt puts it back to {@code NONE}, where the answer to an earlier call does not close it.
 */
final class CleanUpCalls {
  private static final Duration ATTEMPT = Duration.ofMinutes(2);
  private static final Duration HEARTBEAT = Duration.ofSeconds(10);
  private static final Duration UNTIL_REPORTED = Duration.ofMinutes(3);
  private static final Duration FOR_A_WORKER = Duration.ofDays(1);

  private final Run run;
  private final LeftOpenWarnings warnings;

  CleanUpCalls(Run run) {
    this.run = run;
    this.warnings = new LeftOpenWarnings(run);
  }

  /** Records what a failed attempt has left open, according to its last progress report. */
  void noted(Node node) {
    if (!run.memory.follows(RuleChange.NOTHING_IS_LEFT_OPEN) || run.tree.detached(node)) {
      return;
    }
    ActionCall call = run.calls.of(node, run.step(node));
    call.hint()
        .flatMap(LeftOpen::in)
        .ifPresentOrElse(
            open -> remember(node, call, open), () -> run.memory.leftOpen.close(key(call)));
  }

  void succeeded(Node node) {
    if (!run.memory.leftOpen.items().isEmpty()) {
      run.memory.leftOpen.close(key(run.calls.of(node, run.step(node))));
    }
  }

  /** A script's reservation may have created a Job, although the run has no answer. */
  void notReserved(Node node, ActionCall call) {
    if (run.memory.follows(RuleChange.NOTHING_IS_LEFT_OPEN) && !run.tree.declared(node)) {
      remember(
          node,
          call,
          new LeftOpen(
              LeftOpen.Kind.RESOURCE, "", Text.of("left-open.job", run.templates.label(node))));
    }
  }

  /** A repeated reservation has found the same Job, which its release will remove. */
  void reserved(ActionCall call) {
    run.memory.leftOpen.close(key(call));
  }

  /** An execution of this script or workflow may be running, although the run has no record. */
  void suspectEarlierExecution(Node node) {
    if (run.memory.follows(RuleChange.NOTHING_IS_LEFT_OPEN)
        && run.tree.detached(node)
        && run.tree.changes(node)) {
      remember(
          node,
          run.calls.of(node, run.step(node)).about(Execution.FORGOTTEN),
          new LeftOpen(
              LeftOpen.Kind.WORK, "", Text.of("left-open.execution", run.templates.label(node))));
    }
  }

  /** A worker has looked at the step's place, and found none that runs unattended. */
  void ruleOutEarlierExecution(Node node) {
    if (run.tree.detached(node)) {
      succeeded(node);
    }
  }

  private void remember(Node node, ActionCall call, LeftOpen open) {
    run.memory.leftOpen.track(
        key(call), new CleanUpMemory(node.action().action(), call, open, Stage.NONE));
  }

  /** Calls with the same key continue each other's work, so they share one cleanup. */
  private static String key(ActionCall call) {
    return call.step()
        + " "
        + call.execution()
            .filter(it -> !it.equals(Execution.FORGOTTEN))
            .map(it -> call.group() + "-" + it.number() + call.cleared())
            .orElseGet(() -> Json.digest(call.input()));
  }

  /** Starts the cleanups that the last event has made due. */
  void startDue() {
    new TreeMap<>(run.memory.leftOpen.items())
        .forEach((key, item) -> {
          if (item.open().kind().delaysUndo()
              && run.step(node(item)).state() == StepState.DONE
              && run.step(node(item)).inputs.values().equals(item.call().input())) {
            // A responder has confirmed that the step is done.
            run.memory.leftOpen.close(key);
          } else if (item.stage() == Stage.NONE && !isRunning(key) && isDue(item)) {
            start(key, item.at(Stage.FIRST));
          }
        });
  }

  private boolean isDue(CleanUpMemory item) {
    Node node = node(item);
    StepMemory step = run.step(node);
    if (step.phase() instanceof StepPhase.Acting) {
      return false;
    }
    if (item.open().kind() == LeftOpen.Kind.ACCESS) {
      return true;
    }
    if (step.phase() instanceof StepPhase.Resting) {
      return false;
    }
    if (step.phase() instanceof StepPhase.Probing) {
      // The probe waits for the work, which only an abort or a group's timeout cuts short.
      return run.ends.stopping(node)
          && run.memory.ending().map(RunMemory.Ending::stop).orElse(true);
    }
    return run.ends.stopping(node) || (step.over() && run.memory.isEnding());
  }

  /** Retries each cleanup before the run ends; an undo or a responder may have closed the item. */
  void startLast() {
    new TreeMap<>(run.memory.leftOpen.items())
        .forEach((key, item) -> {
          if (item.stage() != Stage.LAST && !isRunning(key)) {
            start(key, item.at(Stage.LAST));
          }
        });
  }

  private void start(String key, CleanUpMemory item) {
    run.memory.leftOpen.track(key, item);
    Duration total = item.stage() == Stage.PATIENT ? FOR_A_WORKER : UNTIL_REPORTED;
    run.call(
        StepTree.ROOT,
        Purpose.CLEAN_UP,
        key,
        ActionPhase.CLEAN_UP.activityOf(item.action()),
        CallKind.RELEASE,
        item.call(),
        new Outbox.Timeouts(ATTEMPT, HEARTBEAT, total),
        run.templates.label(node(item)) + " · clean up");
  }

  void answered(String key) {
    CleanUpMemory item = run.memory.leftOpen.items().get(key);
    // If the lost attempt settled meanwhile, its request may have arrived after this cleanup.
    if (item != null && item.stage() != Stage.NONE) {
      run.memory.leftOpen.close(key);
      StepMemory step = run.step(node(item));
      step.inputs.continueFrom(
          step.inputs.hint().map(hint -> Json.tree(LiveLine.addTo(hint, Text.EMPTY))));
      if (item.call().execution().equals(Optional.of(Execution.FORGOTTEN))
          && step.holds.current().filter(it -> it.kind() == Hold.Kind.UNKNOWN).isPresent()) {
        Text because = LostAttempts.withReset(Text.of("execution.none-running"), step);
        Text why = Text.of("run.unknown", run.templates.label(node(item)), because);
        step.say(why);
        step.holds.reword(why);
      }
    }
  }

  void failed(String key, CallFailure failure) {
    CleanUpMemory item = run.memory.leftOpen.items().get(key);
    if (item == null) {
      return;
    }
    Node node = node(item);
    warnings.report(key, node, item.open().warning(), failure);
    boolean noWorker =
        failure.neverStarted()
            || (failure.lost() && failure.code() == RunbookError.OUTCOME_UNKNOWN);
    if (noWorker && item.stage() == Stage.FIRST) {
      start(key, item.at(Stage.PATIENT));
    } else if (item.open().kind().delaysUndo() && undoFollows() && !isAskedAbout(run.step(node))) {
      run.ends.holdUnknown(node, Text.of("left-open.holds-undo"));
    }
  }

  private boolean undoFollows() {
    return !run.memory.isUnwinding()
        && (run.memory.endsWithRollback()
            || (run.memory.isEnding() && run.memory.restoresInTheEnd()));
  }

  private static boolean isAskedAbout(StepMemory step) {
    return step.holds.current().isPresent() || step.phase() instanceof StepPhase.Probing;
  }

  /** Whether the rollback must wait for a cleanup, or for a responder's decision about one. */
  boolean delayUndo() {
    return run.memory.leftOpen.items().entrySet().stream()
        .anyMatch(it ->
            isRunning(it.getKey())
                || (undoFollows() && isAskedAbout(run.step(node(it.getValue())))));
  }

  boolean isRunningFor(Node node) {
    return run.memory.leftOpen.items().entrySet().stream()
        .anyMatch(it -> it.getValue().call().step().equals(node.path) && isRunning(it.getKey()));
  }

  private boolean isRunning(String key) {
    return run.memory.pending.stream()
        .anyMatch(it -> it.purpose() == Purpose.CLEAN_UP && it.subject().equals(key));
  }

  /** The step no longer exists if its loop was restarted with fewer items. */
  private Node node(CleanUpMemory item) {
    return run.tree.find(item.call().step()).orElseGet(run.tree::root);
  }
}
