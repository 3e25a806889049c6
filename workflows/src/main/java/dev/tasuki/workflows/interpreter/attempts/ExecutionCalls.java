package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Outbox;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.state.ExecutionMemory;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Makes the four calls of an {@link Execution}. {@link Executions} takes their answers. */
final class ExecutionCalls {
  private static final Duration HEARTBEAT = Duration.ofSeconds(10);

  /** A probe runs in its own environment, for which an image may have to be pulled. */
  static final Outbox.Timeouts PROBE =
      new Outbox.Timeouts(Duration.ofMinutes(10), HEARTBEAT, Duration.ofMinutes(10));

  private static final Duration RESERVE = Duration.ofMinutes(11);
  private static final Duration FOLLOW = Duration.ofMinutes(5);

  /** At this speed, the largest file also comes back within {@link #FOLLOW}. */
  private static final int BYTES_A_SECOND = 512 * 1024;

  /** A release waits for a worker to come back. Its attempts are limited instead of its time. */
  private static final Outbox.Timeouts RELEASE =
      new Outbox.Timeouts(Duration.ofMinutes(1), HEARTBEAT, Duration.ofDays(1));

  private final Run run;

  ExecutionCalls(Run run) {
    this.run = run;
  }

  void reserve(Node node, Duration limit) {
    run.step(node).detached.reserve(run.memory.pending.nextNumber(), limit);
    act(
        node,
        Purpose.RESERVE,
        ActionPhase.RESERVE.activityOf(node.action().action()),
        CallKind.RESERVE,
        RESERVE,
        "reserve");
  }

  void start(Node node) {
    run.calls.sending(node);
    act(
        node,
        Purpose.START,
        node.action().action(),
        run.tree.changes(node) ? CallKind.CHANGE : CallKind.START_READ,
        run.facts(node).attempt().plus(timeToSend(call(node, Execution.Stage.OPEN))),
        "attempt " + run.step(node).calls.total());
  }

  /**
   * Only secret files are large enough to count. They are values of a map, such as {@code files}.
   */
  private static Duration timeToSend(ActionCall call) {
    long bytes =
        call.input().values().stream()
            .flatMap(
                input -> input instanceof Map<?, ?> map ? map.values().stream() : Stream.empty())
            .flatMap(value -> FileReference.parse(value).stream())
            .filter(FileReference::secret)
            .mapToLong(file -> Math.min(file.size(), FileReference.MOST_SECRET_BYTES))
            .sum();
    return Duration.ofSeconds(bytes / BYTES_A_SECOND);
  }

  void follow(Node node) {
    act(
        node,
        Purpose.FOLLOW,
        ActionPhase.FOLLOW.activityOf(node.action().action()),
        CallKind.FOLLOW,
        FOLLOW,
        execution(node).stopping ? "stop" : "follow");
  }

  /** Forgets the execution, and releases its reservation in the background. */
  void release(Node node, Execution.Stage stage) {
    if (execution(node).reservation.isPresent()) {
      boolean reported =
          stage == Execution.Stage.STOPPING && run.memory.follows(RuleChange.NOTHING_IS_LEFT_OPEN);
      run.call(
          run.tree.root().path,
          stage == Execution.Stage.STOPPING ? Purpose.STOP_AND_RELEASE : Purpose.RELEASE,
          reported ? node.path : run.templates.label(node),
          ActionPhase.RELEASE.activityOf(node.action().action()),
          CallKind.RELEASE,
          call(node, stage),
          RELEASE,
          run.templates.label(node) + " · clean up");
    }
    run.step(node).detached.release();
  }

  ExecutionMemory execution(Node node) {
    return run.step(node).detached.execution().orElseThrow();
  }

  Duration timeLeft(Node node) {
    ExecutionMemory execution = execution(node);
    Duration left =
        execution.deadline.map(at -> Duration.between(run.now, at)).orElse(execution.limit);
    return left.isNegative() ? Duration.ZERO : left;
  }

  private void act(
      Node node,
      Purpose purpose,
      String activity,
      CallKind kind,
      Duration longest,
      String summary) {
    ActionCall call =
        call(node, execution(node).stopping ? Execution.Stage.STOPPING : Execution.Stage.OPEN);
    Outbox.Timeouts timeouts = new Outbox.Timeouts(longest, HEARTBEAT, longest);
    String label = run.templates.label(node) + " · " + summary;
    run.step(node).act(run.call(node.path, purpose, "", activity, kind, call, timeouts, label));
  }

  ActionCall call(Node node, Execution.Stage stage) {
    ExecutionMemory execution = execution(node);
    return run.calls
        .of(node, run.step(node))
        .about(
            new Execution(
                execution.number,
                execution.reservation,
                timeLeft(node),
                stage,
                execution.startConfirmed || execution.seenRunning,
                run.step(node).detached.lastExecution()));
  }
}
