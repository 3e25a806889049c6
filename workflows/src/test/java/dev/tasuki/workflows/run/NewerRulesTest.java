package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.history.v1.History;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowOptions;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.common.converter.EncodedValues;
import io.temporal.workflow.ContinueAsNewOptions;
import io.temporal.workflow.DynamicWorkflow;
import io.temporal.workflow.Workflow;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A worker meets a run that a later release began, as one does that was not stopped for the
 * upgrade.
 */
final class NewerRulesTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:7f3ak29q5d";
  private static final String NEWER_QUEUE = "newer";
  private static final int NEWER = RuleChange.LATEST + 1;
  private static final PinnedRunbook GATED = SampleRunbooks.of(gated(action("drain", "drain")));
  private static final String ADVICE = "Start a worker of the release that began the run";

  /** Hands its input to the worker under test, as the next execution. */
  public static final class NewerWorker implements DynamicWorkflow {
    @Override
    public Object execute(EncodedValues arguments) {
      Workflow.continueAsNew(
          ContinueAsNewOptions.newBuilder().setTaskQueue(TaskQueues.DEFAULT).build(),
          arguments.get(0, ObjectNode.class));
      return "";
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"done", "an-outcome-of-the-next-release"})
  void aContinuedRunStaysOpenAndItsTaskSaysWhatToDo(String outcome) {
    temporal.close();
    temporal = environment(600);
    temporal.newWorker(NEWER_QUEUE).registerWorkflowImplementationTypes(NewerWorker.class);
    work();
    Carried carried =
        new Carried(new RunMemory(), new Lineage(Optional.empty(), Instant.EPOCH), new TreeMap<>());
    ObjectNode input =
        Json.mapper()
            .valueToTree(
                new RunInput(KEYS.signer().sign(record(GATED, ID)), GATED, false, Optional.empty())
                    .goingOn(carried));
    input.withObject("/carried/memory").put("semantics", NEWER).put("outcome", outcome);

    temporal
        .getWorkflowClient()
        .newUntypedWorkflowStub(
            "node-replace",
            WorkflowOptions.newBuilder().setWorkflowId(ID).setTaskQueue(NEWER_QUEUE).build())
        .start(input);

    assertThat(awaitFailure().getWorkflowTaskFailedEventAttributes().getFailure().toString())
        .contains(ID, "follows rules " + NEWER, "up to " + RuleChange.LATEST, ADVICE);
    assertThat(stub(ID).describe().getStatus())
        .isEqualTo(WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING);
    assertThat(handlers.acted).isEmpty();
  }

  @Test
  void aHistoryThatRecordsNewerRulesIsNotReplayed() {
    await(start(GATED, ID, false), view -> !view.open().approvals().isEmpty());
    History.Builder history =
        temporal.getWorkflowClient().fetchHistory(ID).getHistory().toBuilder();
    var marker =
        history.getEventsBuilderList().stream()
            .filter(event -> event.getMarkerRecordedEventAttributes().containsDetails("version"))
            .findFirst()
            .orElseThrow()
            .getMarkerRecordedEventAttributesBuilder();
    Payloads.Builder version = marker.getDetailsOrThrow("version").toBuilder();
    version.getPayloadsBuilder(0).setData(ByteString.copyFromUtf8(String.valueOf(NEWER)));
    marker.putDetails("version", version.build());

    assertThatThrownBy(() -> replay(new WorkflowExecutionHistory(history.build(), ID)))
        .hasStackTraceContaining("follows rules " + NEWER)
        .hasStackTraceContaining(ADVICE);
  }

  private HistoryEvent awaitFailure() {
    while (true) {
      Optional<HistoryEvent> failed =
          temporal.getWorkflowClient().fetchHistory(ID).getEvents().stream()
              .filter(event ->
                  event.hasWorkflowTaskFailedEventAttributes()
                      || event.hasWorkflowExecutionFailedEventAttributes())
              .findFirst();
      if (failed.isPresent()) {
        return failed.get();
      }
      Looks.pause();
    }
  }
}
