package dev.tasuki.starter.delayed;

import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.listing.Memos;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.TaskQueues;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.client.WorkflowOptions;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The workflows of delayed starts. Only a cancellation needs a starter that works on them. */
@Singleton
public final class TemporalDelays {
  /** So many may wait at a time, and so many ended ones are listed. */
  static final int MOST = 1_000;

  private static final String ALL = "WorkflowType = '" + DelayedStartWorkflow.TYPE + "'";
  private static final String WAITING = ALL + " AND ExecutionStatus = 'Running'";

  /** A starter begins to work on them within ten seconds of the first. */
  private static final int PATIENCE_SECONDS = 20;

  private final WorkflowClient client;
  private final TemporalRuns temporal;

  TemporalDelays(WorkflowClient client, TemporalRuns temporal) {
    this.client = client;
    this.temporal = temporal;
  }

  public long countWaiting() {
    return temporal.visibility().count(WAITING);
  }

  /** False if there is one with this id already. */
  boolean add(DelayedStart start, Signed<DelayedStartRecord> order) {
    String id = DelayedStartWorkflow.idOf(start.id());
    WorkflowOptions options =
        WorkflowOptions.newBuilder()
            .setWorkflowId(id)
            .setTaskQueue(TaskQueues.STARTER)
            .setWorkflowIdReusePolicy(
                WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE)
            .setStaticSummary("Starts " + start.runbook() + " at " + start.at())
            .setMemo(
                Map.of(
                    DelayedStartWorkflow.REQUESTED,
                    start,
                    RunMemo.TARGET,
                    start.target().name(),
                    RunMemo.ENVIRONMENT,
                    start.target().environment()))
            .build();
    try {
      var _ = client.newUntypedWorkflowStub(DelayedStartWorkflow.TYPE, options).start(order);
      return true;
    } catch (WorkflowExecutionAlreadyStarted repeated) {
      return false;
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, id);
    }
  }

  Optional<DelayedStart> find(String id) {
    String workflow = DelayedStartWorkflow.idOf(id);
    return temporal.presence(workflow) == RunPresence.NONE
        ? Optional.empty()
        : read(temporal.describe(workflow));
  }

  /** Those that wait, and those that have ended since then. Temporal lists the open ones first. */
  List<DelayedStart> list(Instant since) {
    String query = ALL + " AND (ExecutionStatus = 'Running' OR CloseTime >= '" + since + "')";
    return temporal.visibility().list(query, 2 * MOST).stream()
        .flatMap(workflow -> read(workflow).stream())
        .toList();
  }

  /** How it has ended, which may be that its run has started after all. */
  DelayedStartWorkflow.End cancel(String id, String person) {
    String workflow = DelayedStartWorkflow.idOf(id);
    temporal.signal(workflow, DelayedStartWorkflow.CANCEL, person);
    try {
      return client
          .newUntypedWorkflowStub(workflow)
          .getResult(PATIENCE_SECONDS, TimeUnit.SECONDS, DelayedStartWorkflow.End.class);
    } catch (TimeoutException e) {
      throw new RunbookException(RunbookError.NO_WORKER, Text.of("delayed.unconfirmed", id), e);
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, workflow);
    }
  }

  private static Optional<DelayedStart> read(WorkflowExecutionMetadata workflow) {
    Optional<DelayedStart> requested =
        Memos.read(workflow, DelayedStartWorkflow.REQUESTED, DelayedStart.class);
    if (workflow.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING) {
      return requested;
    }
    DelayedStartWorkflow.End end =
        Memos.read(workflow, DelayedStartWorkflow.END, DelayedStartWorkflow.End.class)
            .orElseGet(() ->
                new DelayedStartWorkflow.End(
                    DelayedStart.State.CANCELLED, Text.of("delayed.ended-in-temporal")));
    return requested.map(start -> start.ended(end.state(), end.why()));
  }
}
