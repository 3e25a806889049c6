package dev.tasuki.workflows.namespace;

import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.runs.view.RunAttribute;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.TaskQueueType;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.api.replication.v1.ClusterReplicationConfig;
import io.temporal.api.replication.v1.FailoverStatus;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.api.workflowservice.v1.DescribeNamespaceResponse;
import io.temporal.api.workflowservice.v1.DescribeTaskQueueRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * What Temporal says of a namespace. Every method throws {@link StatusRuntimeException} when
 * Temporal refuses or does not answer in time.
 */
public final class Namespace {
  /** The first call of a process connects, too. */
  private static final long ANSWER_SECONDS = 10;

  private final WorkflowServiceStubs stubs;
  private final TemporalSettings place;

  /** The one that tasuki.yml names, by a connection that is there. */
  public Namespace(WorkflowServiceStubs stubs, TemporalSettings place) {
    this.stubs = stubs;
    this.place = place;
  }

  public TemporalSettings place() {
    return place;
  }

  /** How long closed runs are kept; zero where the server does not say. */
  public Duration retention() {
    return Duration.ofSeconds(
        describe().getConfig().getWorkflowExecutionRetentionTtl().getSeconds());
  }

  public Replication replication() {
    DescribeNamespaceResponse described = describe();
    return new Replication(
        described.getIsGlobalNamespace(),
        described.getFailoverVersion(),
        described.getReplicationConfig().getActiveClusterName(),
        described.getReplicationConfig().getClustersList().stream()
            .map(ClusterReplicationConfig::getClusterName)
            .toList(),
        described.getFailoverHistoryList().stream()
            .map(FailoverStatus::getFailoverTime)
            .map(at -> Instant.ofEpochSecond(at.getSeconds(), at.getNanos()))
            .sorted()
            .toList());
  }

  private DescribeNamespaceResponse describe() {
    return stubs
        .blockingStub()
        .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS)
        .describeNamespace(
            DescribeNamespaceRequest.newBuilder().setNamespace(place.namespace()).build());
  }

  /** The search attributes that it has now. */
  public NamespaceAttributes attributes() {
    return NamespaceAttributes.ask(stubs, place.namespace());
  }

  /** Adds one that is not there. */
  public void add(RunAttribute attribute) {
    var _ =
        OperatorServiceGrpc.newBlockingStub(stubs.blockingStub().getChannel())
            .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS)
            .addSearchAttributes(
                AddSearchAttributesRequest.newBuilder()
                    .setNamespace(place.namespace())
                    .putSearchAttributes(attribute.word(), NamespaceAttributes.typeOf(attribute))
                    .build());
  }

  /**
   * Whether a worker has asked this task queue for work since then. Temporal lists one for minutes
   * after its end.
   */
  public boolean isPolledSince(String queue, Instant since) {
    return stubs
        .blockingStub()
        .withDeadlineAfter(10, TimeUnit.SECONDS)
        .describeTaskQueue(
            DescribeTaskQueueRequest.newBuilder()
                .setNamespace(place.namespace())
                .setTaskQueue(TaskQueue.newBuilder().setName(queue))
                .setTaskQueueType(TaskQueueType.TASK_QUEUE_TYPE_WORKFLOW)
                .build())
        .getPollersList()
        .stream()
        .anyMatch(poller -> poller.getLastAccessTime().getSeconds() >= since.getEpochSecond());
  }
}
