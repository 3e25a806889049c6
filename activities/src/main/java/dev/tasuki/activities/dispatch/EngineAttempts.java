package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.activity.ActivityInfo;
import io.temporal.payload.context.WorkflowSerializationContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Lets an activity of the engine use handlers: its attempts are fenced like those of a step. */
public final class EngineAttempts {
  private EngineAttempts() {}

  /**
   * Runs work in the current activity attempt. Its {@link Attempt#lastProgress} is the progress
   * that an earlier attempt recorded at its last fence.
   *
   * @param key identifies the work, and is the same for all of its attempts
   * @param since a time no later than the first attempt
   */
  public static <T> T within(Target target, String key, Instant since, Function<Attempt, T> work) {
    return within("", target, key, since, work);
  }

  /** The same on behalf of a runbook, whose runners the work may use. */
  public static <T> T within(
      String runbook, Target target, String key, Instant since, Function<Attempt, T> work) {
    ActivityExecutionContext context = Activity.getExecutionContext();
    ActivityInfo info = context.getInfo();
    String workflow = Objects.requireNonNull(info.getWorkflowId());
    ActionCall call =
        new ActionCall(
            new TreeMap<>(),
            target,
            new RunReference(workflow, workflow, runbook),
            Mode.EXECUTE,
            key,
            1,
            info.getAttempt(),
            Optional.empty(),
            noted(context, workflow),
            Optional.empty(),
            Optional.empty(),
            new Lineage(Optional.empty(), since),
            List.of());
    try (TemporalAttempt attempt =
        new TemporalAttempt(
            call,
            new Proven(false, ""),
            new TemporalHeartbeats(context.getWorkflowClient(), workflow, info.getTaskToken()),
            _ -> {},
            new LineReports(_ -> {}, System::nanoTime),
            info.getStartToCloseTimeout(),
            info.getHeartbeatTimeout(),
            System::nanoTime)) {
      return work.apply(attempt);
    }
  }

  /** Decodes the last heartbeat with the context that {@link TemporalHeartbeats} encodes with. */
  private static Optional<SortedMap<String, Object>> noted(
      ActivityExecutionContext context, String workflow) {
    var options = context.getWorkflowClient().getOptions();
    return context
        .getInfo()
        .getHeartbeatDetails()
        .filter(details -> details.getPayloadsCount() > 0)
        .map(details ->
            options
                .getDataConverter()
                .withContext(new WorkflowSerializationContext(options.getNamespace(), workflow))
                .fromPayload(details.getPayloads(0), Map.class, Map.class))
        .map(Json::tree);
  }
}
