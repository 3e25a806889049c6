package dev.tasuki.workflows.standing;

import dev.tasuki.protocol.standing.StandingRegistry;
import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingBoard;
import dev.tasuki.runs.standing.StandingEvent;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.run.RunOperations;
import dev.tasuki.workflows.run.TaskQueues;
import io.grpc.Context;
import io.grpc.Status;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowUpdateException;
import io.temporal.client.WorkflowUpdateStage;
import io.temporal.failure.ApplicationFailure;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Reaches {@link StandingWorkflow} for workers and starters.
 *
 * @param restoredAt when Temporal's database was last restored from a backup
 */
public record TemporalStanding(WorkflowClient client, Optional<Instant> restoredAt)
    implements StandingRegistry {
  private static final int ANSWER_SECONDS = 15;
  private static final List<WorkflowExecutionStatus> ENDED_BY_FORCE =
      List.of(
          WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_TERMINATED,
          WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_TIMED_OUT);

  @Override
  public StandingBoard board() {
    return inTime(() ->
        status(StandingWorkflow.TYPE)
            .filter(WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING::equals)
            .map(_ ->
                client
                    .newUntypedWorkflowStub(StandingWorkflow.TYPE)
                    .query(StandingWorkflow.BOARD, StandingBoard.class))
            .orElse(StandingBoard.EMPTY));
  }

  @Override
  public StandingApproval apply(StandingEvent event) {
    WorkflowOptions options =
        WorkflowOptions.newBuilder()
            .setWorkflowId(StandingWorkflow.TYPE)
            .setTaskQueue(TaskQueues.DEFAULT)
            .setWorkflowIdConflictPolicy(
                WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING)
            .setStaticSummary("Standing approvals")
            .build();
    UpdateOptions<StandingApproval> update =
        UpdateOptions.newBuilder(StandingApproval.class)
            .setUpdateName(StandingWorkflow.APPLY)
            .setWaitForStage(WorkflowUpdateStage.COMPLETED)
            .build();
    return inTime(() ->
        client
            .newUntypedWorkflowStub(StandingWorkflow.TYPE, options)
            .executeUpdateWithStart(
                update, new Object[] {event}, new Object[] {StandingWorkflow.Kept.NOTHING}));
  }

  @Override
  public Optional<Instant> setBackAt() {
    DescribeNamespaceRequest request =
        DescribeNamespaceRequest.newBuilder()
            .setNamespace(client.getOptions().getNamespace())
            .build();
    Stream<Instant> failovers =
        inTime(() -> client.getWorkflowServiceStubs().blockingStub().describeNamespace(request))
            .getFailoverHistoryList()
            .stream()
            .map(it ->
                Instant.ofEpochSecond(
                    it.getFailoverTime().getSeconds(), it.getFailoverTime().getNanos()));
    return Stream.concat(restoredAt.stream(), failovers).max(Comparator.naturalOrder());
  }

  @Override
  public Optional<RunView> view(String run) {
    return inTime(() ->
        status(run)
            .filter(status -> !ENDED_BY_FORCE.contains(status))
            .flatMap(status ->
                Optional.of(
                        client
                            .newUntypedWorkflowStub(run)
                            .query(RunOperations.FOLDED_VIEW, RunView.class, ItemSelection.SAMPLES))
                    .filter(view ->
                        status == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING
                            || view.state().ended())));
  }

  private Optional<WorkflowExecutionStatus> status(String id) {
    try {
      return Optional.of(client.newUntypedWorkflowStub(id).describe().getStatus());
    } catch (RuntimeException e) {
      if (Status.fromThrowable(e).getCode() == Status.Code.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static <T> T inTime(Callable<T> call) {
    try (Context.CancellableContext bounded =
        Context.current()
            .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS, ForkJoinPool.commonPool())) {
      return bounded.call(call);
    } catch (Exception e) {
      throw refusalIn(e)
          .orElseGet(() ->
              new RunbookException(
                  RunbookError.TEMPORAL_UNREACHABLE,
                  Text.of("standing.unreachable", CauseText.of(e)),
                  e));
    }
  }

  private static Optional<RunbookException> refusalIn(Exception failure) {
    return failure instanceof WorkflowUpdateException
            && failure.getCause() instanceof ApplicationFailure refused
        ? RunbookError.byId(refused.getType())
            .map(code -> new RunbookException(code, refused.getDetails().get(Text.class), failure))
        : Optional.empty();
  }
}
