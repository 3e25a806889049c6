package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.trust.Caller;
import dev.tasuki.protocol.activity.LiveLine;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.activity.ActivityInfo;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Everything that a worker needs from Temporal during one attempt of an activity.
 *
 * @param caller absent if no workflow has scheduled the activity
 * @param attempt as Temporal counts, from 1
 * @param heartbeat the heartbeat timeout; zero for none
 * @param lines sends progress lines to the run
 * @param encoder encodes an answer as the SDK will, which may store it
 * @param shared whether other calls wait for this one to end
 */
public record ActivityTask(
    String name,
    Optional<Caller> caller,
    int attempt,
    Duration startToClose,
    Duration heartbeat,
    Heartbeats heartbeats,
    Consumer<LiveLine> lines,
    Consumer<Object> encoder,
    LongSupplier nanos,
    boolean shared) {
  private static final Logger LOG = LoggerFactory.getLogger(ActivityTask.class);

  /** The task of an activity with a single call. */
  public ActivityTask(
      String name,
      Optional<Caller> caller,
      int attempt,
      Duration startToClose,
      Duration heartbeat,
      Heartbeats heartbeats,
      Consumer<LiveLine> lines,
      Consumer<Object> encoder,
      LongSupplier nanos) {
    this(name, caller, attempt, startToClose, heartbeat, heartbeats, lines, encoder, nanos, false);
  }

  public static ActivityTask of(ActivityExecutionContext context) {
    ActivityInfo info = context.getInfo();
    WorkflowClient client = context.getWorkflowClient();
    String run = Objects.requireNonNullElse(info.getWorkflowId(), "");
    return new ActivityTask(
        info.getActivityType(),
        Optional.ofNullable(info.getWorkflowRunId())
            .filter(_ -> !run.isEmpty())
            .map(id -> new Caller(run, id)),
        info.getAttempt(),
        info.getStartToCloseTimeout(),
        info.getHeartbeatTimeout(),
        // A local activity has no task token, and sends no heartbeat.
        details -> new TemporalHeartbeats(client, run, info.getTaskToken()).beat(details),
        line -> tell(client, run, line),
        client.getOptions().getDataConverter()::toPayload,
        System::nanoTime);
  }

  private static void tell(WorkflowClient client, String run, LiveLine line) {
    try {
      client.newUntypedWorkflowStub(run).signal(LiveLine.SIGNAL, line);
    } catch (WorkflowException e) {
      // The heartbeat carries the line too, and nothing depends on it.
      LOG.warn("{} could not be told how far {} is: {}", run, line.step(), e.getMessage());
    }
  }

  String workflowId() {
    return caller.map(Caller::workflowId).orElse("");
  }
}
