package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.SharedCall;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import io.temporal.activity.ActivityCancellationType;
import io.temporal.activity.ActivityOptions;
import io.temporal.activity.LocalActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.workflow.ActivityStub;
import io.temporal.workflow.Workflow;
import java.time.Duration;

/**
 * Defines the activity options of runs.
 *
 * <p>Temporal never retries a change. The interpreter does, so that every attempt and its outcome
 * are in the history. Temporal retries a read while its failure is retryable, within the step's
 * timeout.
 */
public final class ActivityPolicies {
  /** After this the inputs of a change that no worker took are resolved again. */
  private static final Duration SCHEDULE_TO_START = Duration.ofMinutes(1);

  private static final RetryOptions ONCE = RetryOptions.newBuilder().setMaximumAttempts(1).build();
  private static final RetryOptions WHILE_IT_PASSES =
      RetryOptions.newBuilder()
          .setInitialInterval(Duration.ofSeconds(1))
          .setBackoffCoefficient(2)
          .setMaximumInterval(Duration.ofSeconds(30))
          .build();

  /** The run's end waits for a release, so an unreachable place is given up soon. */
  private static final RetryOptions A_FEW_TIMES =
      WHILE_IT_PASSES.toBuilder().setMaximumAttempts(6).build();

  private ActivityPolicies() {}

  /** Policy stands in the memory of each worker, beside the run. */
  public static boolean isLocal(RunOrder.Call call) {
    return call.kind() == CallKind.POLICY;
  }

  /** By which a call is made. */
  static ActivityStub stub(RunOrder.Call call) {
    return isLocal(call)
        ? Workflow.newUntypedLocalActivityStub(
            LocalActivityOptions.newBuilder()
                .setStartToCloseTimeout(call.attempt())
                .setScheduleToCloseTimeout(call.total())
                .setRetryOptions(WHILE_IT_PASSES)
                .setSummary(call.summary())
                // The definition says all of it, and the answer is what counts.
                .setDoNotIncludeArgumentsIntoMarker(true)
                .build())
        : Workflow.newUntypedActivityStub(of(call));
  }

  public static ActivityOptions of(RunOrder.Call call) {
    return switch (call.kind()) {
      case CHANGE, RESERVE, START_READ, FOLLOW ->
          ActivityOptions.newBuilder()
              .setTaskQueue(queue(call))
              .setScheduleToStartTimeout(SCHEDULE_TO_START)
              .setStartToCloseTimeout(call.attempt())
              .setHeartbeatTimeout(call.heartbeat())
              .setCancellationType(ActivityCancellationType.WAIT_CANCELLATION_COMPLETED)
              .setRetryOptions(ONCE)
              .setSummary(call.summary())
              .build();
      case PROBE, RELEASE ->
          passing(call.attempt(), call.total(), call.summary()).toBuilder()
              .setTaskQueue(queue(call))
              .setRetryOptions(call.kind() == CallKind.RELEASE ? A_FEW_TIMES : WHILE_IT_PASSES)
              .setHeartbeatTimeout(call.heartbeat())
              .build();
      case READ,
          LOOK,
          POLICY,
          STANDING,
          PLACE,
          LOCK,
          EVIDENCE,
          PAGE,
          REVIEW,
          CANCELLER,
          STARTER,
          SWITCHES ->
          passing(call.attempt(), call.total(), summary(call)).toBuilder()
              .setTaskQueue(queue(call))
              .build();
    };
  }

  private static String summary(RunOrder.Call call) {
    return call.input() instanceof ActionCall action && !action.next().isEmpty()
        ? call.summary() + " · with up to " + action.next().size() + " more"
        : call.summary();
  }

  /**
   * An action goes to the pool that has its target's credentials; every other call to a worker goes
   * to the default queue. So a manual task can be given out while its target's pool is down.
   */
  private static String queue(RunOrder.Call call) {
    if (call.kind() == CallKind.STARTER) {
      return TaskQueues.STARTER;
    }
    Object first =
        call.input() instanceof SharedCall shared ? shared.calls().getFirst() : call.input();
    return first instanceof ActionCall action
            && ActionPhase.of(call.activity()) != ActionPhase.RESET_CHECK
        ? action.target().pool().map(TaskQueues::ofPool).orElse(TaskQueues.DEFAULT)
        : TaskQueues.DEFAULT;
  }

  /** One announcement to users: bounded, so that a dead Slack holds up nothing. */
  static ActivityOptions announcing() {
    return passing(Duration.ofSeconds(20), Duration.ofSeconds(50), "posts the status");
  }

  private static ActivityOptions passing(Duration attempt, Duration total, String summary) {
    return ActivityOptions.newBuilder()
        .setStartToCloseTimeout(attempt)
        .setScheduleToCloseTimeout(total)
        .setCancellationType(ActivityCancellationType.TRY_CANCEL)
        .setRetryOptions(WHILE_IT_PASSES)
        .setSummary(summary)
        .build();
  }
}
