package dev.tasuki.activities.workflow;

import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.HistoryEventFilterType;
import io.temporal.api.enums.v1.TaskQueueType;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
import io.temporal.api.errordetails.v1.NamespaceNotFoundFailure;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.history.v1.WorkflowExecutionStartedEventAttributes;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.api.workflowservice.v1.DescribeTaskQueueRequest;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.api.workflowservice.v1.RequestCancelWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.StartWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceBlockingStub;
import io.temporal.serviceclient.StatusUtils;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The requests to a team's namespace. They bypass the SDK's client, so none is retried, and none
 * gets Tasuki's codec, proofs or context headers.
 */
final class TeamNamespace {
  private static final String IDENTITY = "tasuki";

  /** Temporal lists a worker for five minutes after its last poll, which lasts up to a minute. */
  private static final Duration RECENT_POLL = Duration.ofMinutes(2);

  private final WorkflowServiceStubs stubs;
  private final TemporalSettings place;
  private final Duration timeLimit;

  /** What decides whether the namespace still knows every workflow that was started in it. */
  record Description(String id, long failoverVersion, Duration retention) {}

  TeamNamespace(WorkflowServiceStubs stubs, TemporalSettings place, Duration timeLimit) {
    this.stubs = stubs;
    this.place = place;
    this.timeLimit = timeLimit;
  }

  /** Empty if Tasuki may not read it. */
  Optional<Description> describe() {
    var request = DescribeNamespaceRequest.newBuilder().setNamespace(place.namespace());
    return unless(Status.Code.PERMISSION_DENIED, () -> service().describeNamespace(request.build()))
        .map(it ->
            new Description(
                it.getNamespaceInfo().getId(),
                it.getFailoverVersion(),
                Duration.ofSeconds(
                    it.getConfig().getWorkflowExecutionRetentionTtl().getSeconds())));
  }

  /** Empty if a worker is known to poll the task queue. */
  Optional<Text> warningAbout(String taskQueue, Instant now) {
    var request =
        DescribeTaskQueueRequest.newBuilder()
            .setNamespace(place.namespace())
            .setTaskQueue(TaskQueue.newBuilder().setName(taskQueue))
            .setTaskQueueType(TaskQueueType.TASK_QUEUE_TYPE_WORKFLOW);
    long since = now.minus(RECENT_POLL).getEpochSecond();
    try {
      return service().describeTaskQueue(request.build()).getPollersList().stream()
              .anyMatch(poller -> poller.getLastAccessTime().getSeconds() >= since)
          ? Optional.empty()
          : Optional.of(Text.of("workflow.no-poller", taskQueue, place.namespace()));
    } catch (StatusRuntimeException e) {
      return Optional.of(Text.of("workflow.pollers-unknown", taskQueue, explain(e)));
    }
  }

  /** Returns normally if a workflow has the id afterwards, whoever has started it. */
  void start(StartWorkflowExecutionRequest.Builder request) {
    request
        .setNamespace(place.namespace())
        .setIdentity(IDENTITY)
        .setRequestId(UUID.randomUUID().toString())
        .setWorkflowIdReusePolicy(WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE)
        .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_FAIL);
    try {
      var _ = service().startWorkflowExecution(request.build());
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.ALREADY_EXISTS) {
        throw failure(e, RunbookError.OUTCOME_UNKNOWN);
      }
    }
  }

  /** The latest execution that has the workflow id. */
  Optional<WorkflowExecutionInfo> latest(String id) {
    var request =
        DescribeWorkflowExecutionRequest.newBuilder()
            .setNamespace(place.namespace())
            .setExecution(WorkflowExecution.newBuilder().setWorkflowId(id));
    return unless(
        Status.Code.NOT_FOUND,
        () -> service().describeWorkflowExecution(request.build()).getWorkflowExecutionInfo());
  }

  Optional<WorkflowExecutionStartedEventAttributes> startOf(WorkflowExecution execution) {
    return firstEvent(execution, HistoryEventFilterType.HISTORY_EVENT_FILTER_TYPE_ALL_EVENT)
        .map(HistoryEvent::getWorkflowExecutionStartedEventAttributes);
  }

  Optional<HistoryEvent> endOf(WorkflowExecution execution) {
    return firstEvent(execution, HistoryEventFilterType.HISTORY_EVENT_FILTER_TYPE_CLOSE_EVENT);
  }

  private Optional<HistoryEvent> firstEvent(
      WorkflowExecution execution, HistoryEventFilterType filter) {
    var request =
        GetWorkflowExecutionHistoryRequest.newBuilder()
            .setNamespace(place.namespace())
            .setExecution(execution)
            .setHistoryEventFilterType(filter)
            .setMaximumPageSize(1)
            .setSkipArchival(true);
    return unless(
            Status.Code.NOT_FOUND, () -> service().getWorkflowExecutionHistory(request.build()))
        .flatMap(it -> it.getHistory().getEventsList().stream().findFirst());
  }

  /** Cancels the latest execution, if it belongs to the chain that began with this run id. */
  void cancel(String id, String firstRunId) {
    var request =
        RequestCancelWorkflowExecutionRequest.newBuilder()
            .setNamespace(place.namespace())
            .setWorkflowExecution(WorkflowExecution.newBuilder().setWorkflowId(id))
            .setFirstExecutionRunId(firstRunId)
            .setIdentity(IDENTITY)
            .setRequestId(UUID.randomUUID().toString());
    var _ =
        unless(
            Status.Code.NOT_FOUND, () -> service().requestCancelWorkflowExecution(request.build()));
  }

  private WorkflowServiceBlockingStub service() {
    return stubs.blockingStub().withDeadlineAfter(timeLimit.toMillis(), TimeUnit.MILLISECONDS);
  }

  private <T> Optional<T> unless(Status.Code expected, Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == expected && !isMissingNamespace(e)) {
        return Optional.empty();
      }
      throw failure(e, RunbookError.TARGET_TRANSIENT);
    }
  }

  private static boolean isMissingNamespace(StatusRuntimeException e) {
    return StatusUtils.hasFailure(e, NamespaceNotFoundFailure.class);
  }

  private RunbookException failure(StatusRuntimeException e, RunbookError unanswered) {
    RunbookError error =
        switch (e.getStatus().getCode()) {
          case NOT_FOUND -> RunbookError.TARGET_NOT_FOUND;
          case PERMISSION_DENIED, UNAUTHENTICATED -> RunbookError.TARGET_DENIED;
          case INVALID_ARGUMENT, UNIMPLEMENTED -> RunbookError.TARGET_INVALID;
          case RESOURCE_EXHAUSTED -> RunbookError.TARGET_THROTTLED;
          default -> unanswered;
        };
    return new RunbookException(error, explain(e), e);
  }

  private Text explain(StatusRuntimeException e) {
    if (isMissingNamespace(e)) {
      return Text.of("workflow.no-namespace", place.address(), place.namespace());
    }
    return e.getCause() instanceof RunbookException explained
        ? explained.text()
        : Text.of(
            "workflow.request-failed",
            place.address(),
            place.namespace(),
            WorkflowEnds.quoted(String.valueOf(e.getMessage())));
  }
}
