package dev.tasuki.workflows.namespace;

import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.ListedIncident;
import dev.tasuki.incidents.model.WantedDiagnoses;
import dev.tasuki.protocol.journal.UsedIds;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.incident.IncidentRegister;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import dev.tasuki.workflows.run.TaskQueues;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowUpdateStage;
import io.temporal.common.converter.DataConverterException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The calls of Temporal by which starters and workers reach incidents. They throw what Temporal's
 * client throws. Each may be repeated: incidents count a click once, so updates need no id.
 */
public final class IncidentClient {
  /** Stands for a group that cannot be read; nobody is in it. */
  private static final String UNREADABLE = "?";

  /** The timeout for starting a triage's diagnoses, after which its findings are stale. */
  private static final Duration DIAGNOSED_WITHIN = Duration.ofHours(1);

  private final WorkflowClient client;

  public IncidentClient(WorkflowClient client) {
    this.client = client;
  }

  /** The only group that may know of a run or an incident; empty for everybody. */
  public static String restrictedTo(WorkflowExecutionMetadata workflow) {
    if (!workflow.getWorkflowExecutionInfo().getMemo().containsFields(RunMemo.RESTRICTED)) {
      return "";
    }
    try {
      return Objects.requireNonNullElse(
          workflow.getMemo(RunMemo.RESTRICTED, String.class, String.class), UNREADABLE);
    } catch (DataConverterException | RunbookException e) {
      return UNREADABLE;
    }
  }

  /** What Temporal knows of a workflow without any worker; absent if it has none of this id. */
  public Optional<WorkflowExecutionMetadata> describe(String workflow) {
    try {
      return Optional.of(client.newUntypedWorkflowStub(workflow).describe());
    } catch (WorkflowNotFoundException e) {
      return Optional.empty();
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  public static boolean isOpen(WorkflowExecutionMetadata workflow) {
    return workflow.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING;
  }

  /** Gives the id, whose number is higher than any that the journal has. */
  public String open(Signed<IncidentOrigin> origin, UsedIds journalled) {
    int year = origin.body().at().atZone(ZoneOffset.UTC).getYear();
    IncidentIds.Numbered last = new IncidentIds.Numbered(year, journalled.lastIncident(year));
    return client
        .newUntypedWorkflowStub(
            IncidentRegister.TYPE,
            WorkflowOptions.newBuilder()
                .setWorkflowId(IncidentRegister.ID)
                .setTaskQueue(TaskQueues.DEFAULT)
                .setWorkflowIdConflictPolicy(
                    WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING)
                .setStaticSummary("Register of incidents")
                .build())
        .executeUpdateWithStart(
            update(String.class, IncidentRegister.OPEN),
            new Object[] {origin, last},
            new Object[] {IncidentRegister.Listing.NONE});
  }

  public Answer order(Signed<IncidentRecord> order) {
    return client
        .newUntypedWorkflowStub(IncidentWorkflow.idOf(order.body().incident()))
        .startUpdate(update(Answer.class, IncidentWorkflow.ORDER), order)
        .getResult();
  }

  /** Queues the diagnoses for a starter. Returns false if this key was already used. */
  public boolean diagnose(WantedDiagnoses wanted, String key) {
    WorkflowOptions options =
        WorkflowOptions.newBuilder()
            .setWorkflowId(WantedDiagnoses.TYPE + ":" + key)
            .setTaskQueue(TaskQueues.STARTER)
            .setWorkflowIdReusePolicy(
                WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE)
            .setWorkflowExecutionTimeout(DIAGNOSED_WITHIN)
            .build();
    try {
      var _ = client.newUntypedWorkflowStub(WantedDiagnoses.TYPE, options).start(wanted);
      return true;
    } catch (WorkflowExecutionAlreadyStarted repeated) {
      return false;
    }
  }

  private static <T> UpdateOptions<T> update(Class<T> answer, String name) {
    return UpdateOptions.newBuilder(answer)
        .setUpdateName(name)
        .setWaitForStage(WorkflowUpdateStage.COMPLETED)
        .build();
  }

  public IncidentView view(String incident) {
    return client
        .newUntypedWorkflowStub(IncidentWorkflow.idOf(incident))
        .query(IncidentWorkflow.VIEW, IncidentView.class);
  }

  /** Oldest first. */
  public List<ListedIncident> listed() {
    return describe(IncidentRegister.ID).isEmpty()
        ? List.of()
        : client
            .newUntypedWorkflowStub(IncidentRegister.ID)
            .query(IncidentRegister.LIST, IncidentRegister.Listing.class)
            .incidents();
  }

  /** The incident that a failure of this target and service belongs to. Asks no worker. */
  public Optional<ListedIncident> joinable(String target, String service) {
    return describe(IncidentRegister.ID)
        .map(register ->
            register.<IncidentRegister.Listing>getMemo(
                IncidentRegister.JOINABLE,
                IncidentRegister.Listing.class,
                IncidentRegister.Listing.class))
        .flatMap(listing -> ListedIncident.of(listing.incidents(), target, service));
  }
}
