package dev.tasuki.workflows.namespace.sharing;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import io.grpc.Status;
import io.temporal.api.enums.v1.TaskQueueKind;
import io.temporal.api.enums.v1.TaskQueueType;
import io.temporal.api.taskqueue.v1.PollerInfo;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.DescribeTaskQueueRequest;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueRequest;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueResponse;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A report is the identity with which a process polls a task queue that never has a task. Temporal
 * lists recent pollers to everybody and stores nothing of them, so this needs no workflow, no
 * worker and no history key.
 */
final class PolledReports implements ProcessReports {
  /** Between two posts of a process. */
  static final Duration ROUND = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(PolledReports.class);

  /** Temporal warns of polls under 10 s, and answers a second early: before the next post. */
  private static final Duration POLL = ROUND.plusMillis(500);

  /** A process that has not polled for so long has stopped. Temporal lists it for five minutes. */
  private static final Duration SILENT = Duration.ofSeconds(30);

  /**
   * A sticky queue has one partition. For a normal queue, Temporal lists only the pollers of the
   * first partition.
   */
  private static final TaskQueue QUEUE =
      TaskQueue.newBuilder()
          .setName("tasuki.processes")
          .setKind(TaskQueueKind.TASK_QUEUE_KIND_STICKY)
          .build();

  private final WorkflowServiceStubs stubs;
  private final String namespace;
  private final InstantSource clock;

  PolledReports(WorkflowServiceStubs stubs, String namespace, InstantSource clock) {
    this.stubs = stubs;
    this.namespace = namespace;
    this.clock = clock;
  }

  @Override
  public List<String> read() {
    Instant since = clock.instant().minus(SILENT);
    return stubs
        .blockingStub()
        .describeTaskQueue(
            DescribeTaskQueueRequest.newBuilder()
                .setNamespace(namespace)
                .setTaskQueue(QUEUE)
                .setTaskQueueType(TaskQueueType.TASK_QUEUE_TYPE_WORKFLOW)
                .build())
        .getPollersList()
        .stream()
        .filter(poller -> lastSeen(poller).isAfter(since))
        .sorted(Comparator.comparing(PolledReports::lastSeen))
        .map(PollerInfo::getIdentity)
        .toList();
  }

  private static Instant lastSeen(PollerInfo poller) {
    return Instant.ofEpochSecond(
        poller.getLastAccessTime().getSeconds(), poller.getLastAccessTime().getNanos());
  }

  @Override
  public void post(String report) {
    Futures.addCallback(
        stubs
            .futureStub()
            .withDeadlineAfter(POLL.toMillis(), TimeUnit.MILLISECONDS)
            .pollWorkflowTaskQueue(
                PollWorkflowTaskQueueRequest.newBuilder()
                    .setNamespace(namespace)
                    .setTaskQueue(QUEUE)
                    .setIdentity(report)
                    .build()),
        new FutureCallback<>() {
          @Override
          public void onSuccess(PollWorkflowTaskQueueResponse nothing) {}

          @Override
          public void onFailure(Throwable failure) {
            Status.Code code = Status.fromThrowable(failure).getCode();
            // Health says when Temporal is away, and a poll that runs out was listed all the same.
            if (code != Status.Code.UNAVAILABLE
                && code != Status.Code.DEADLINE_EXCEEDED
                && code != Status.Code.CANCELLED) {
              LOG.warn(
                  "other processes cannot compare their settings with this one's: Temporal answers {}",
                  code);
            }
          }
        },
        Runnable::run);
  }
}
