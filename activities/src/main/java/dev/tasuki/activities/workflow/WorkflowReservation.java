package dev.tasuki.activities.workflow;

import dev.tasuki.configuration.WebUi;
import dev.tasuki.configuration.workflow.WorkflowRoute;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import io.temporal.api.common.v1.Memo;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.WorkflowExecutionStartedEventAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a run records before it starts a workflow, so that it looks in the right place afterwards.
 *
 * @param number ends the workflow id, and tells the workflows of one step apart
 * @param mark stands in the workflow's memo; it is the digest of the step and of what it starts
 * @param namespace as it was then; absent if that could not be read
 * @param firstRunId present once the workflow has been seen
 */
record WorkflowReservation(
    String prefix,
    long number,
    WorkflowRoute route,
    String mark,
    Instant at,
    Optional<TeamNamespace.Description> namespace,
    Optional<String> firstRunId) {
  private static final String MARK = "tasukiMark";

  /** Allows for clocks that differ. */
  private static final Duration MARGIN = Duration.ofMinutes(10);

  static WorkflowReservation first(
      ActionCall call,
      WorkflowRoute route,
      Instant now,
      Optional<TeamNamespace.Description> namespace) {
    String mark =
        Json.digest(
            List.of(
                prefix(call), route.taskQueue(), route.type(), route.arguments(), call.input()));
    return new WorkflowReservation(prefix(call), 1, route, mark, now, namespace, Optional.empty());
  }

  /** The idempotency token without its attempt group, which a reset would lose. */
  private static String prefix(ActionCall call) {
    return call.token().substring(0, call.token().lastIndexOf('-') + 1);
  }

  /** Refuses the reservation of another step or run, whose workflow this one may not touch. */
  static WorkflowReservation of(ActionCall call) {
    return call.execution()
        .flatMap(Execution::reservation)
        .map(WorkflowReservation::read)
        .filter(it -> it.prefix.equals(prefix(call)))
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.RUN_UNPROVEN, Text.of("execution.not-reserved", call.step())));
  }

  static WorkflowReservation read(Execution.Reserved reserved) {
    return Json.read(reserved.handle(), WorkflowReservation.class);
  }

  Execution.Reserved write(Optional<String> webUi) {
    return new Execution.Reserved(
        Json.write(this), webUi.map(base -> new WebUi(base, route.namespace()).of(id())));
  }

  String id() {
    return prefix + number;
  }

  WorkflowReservation numbered(long other) {
    return new WorkflowReservation(prefix, other, route, mark, at, namespace, Optional.empty());
  }

  Memo memo(ActionCall call) {
    return Memo.newBuilder()
        .putFields(MARK, WorkflowPayloads.json(mark))
        .putFields("tasukiRun", WorkflowPayloads.json(call.run().workflowId()))
        .putFields("tasukiStep", WorkflowPayloads.json(call.step()))
        .build();
  }

  /**
   * Returns this reservation with its first run id, if the execution descends from its start. The
   * first execution decides, since not every SDK keeps the memo when it continues as new.
   */
  Optional<WorkflowReservation> recognise(WorkflowExecution execution, TeamNamespace in) {
    return in.startOf(execution)
        .map(WorkflowExecutionStartedEventAttributes::getFirstExecutionRunId)
        .filter(first ->
            firstRunId.isPresent()
                ? firstRunId.get().equals(first)
                : isMarked(execution.toBuilder().setRunId(first).build(), in))
        .map(first ->
            new WorkflowReservation(
                prefix, number, route, mark, at, namespace, Optional.of(first)));
  }

  private boolean isMarked(WorkflowExecution first, TeamNamespace in) {
    return in.startOf(first)
        .filter(
            start -> WorkflowPayloads.json(mark).equals(start.getMemo().getFieldsMap().get(MARK)))
        .isPresent();
  }

  /**
   * Why a workflow that is not found may still have run; empty if its absence proves that it has
   * not.
   */
  Optional<Text> doubt(
      Optional<TeamNamespace.Description> current, Instant now, Optional<Instant> restoredAt) {
    if (namespace.isEmpty() || current.isEmpty()) {
      return Optional.of(Text.of("workflow.retention-unknown", route.namespace()));
    }
    TeamNamespace.Description before = namespace.get();
    TeamNamespace.Description after = current.get();
    if (!before.id().equals(after.id())
        || before.failoverVersion() != after.failoverVersion()
        || restoredAt.filter(at::isBefore).isPresent()) {
      return Optional.of(Text.of("workflow.namespace-replaced", route.namespace()));
    }
    Duration age = Duration.between(at, now).plus(MARGIN);
    return Stream.of(before.retention(), after.retention())
        .filter(retention -> age.compareTo(retention) >= 0)
        .findFirst()
        .map(retention ->
            Text.of("workflow.past-retention", route.namespace(), DurationText.write(retention)));
  }
}
