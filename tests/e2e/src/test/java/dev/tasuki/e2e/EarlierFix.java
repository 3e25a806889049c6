package dev.tasuki.e2e;

import com.google.protobuf.util.Durations;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.api.common.v1.SearchAttributes;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.workflowservice.v1.StartWorkflowExecutionRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.List;

/** Stores a fix in Temporal as release 0.4.0 did, without its opener in the memo or the tags. */
final class EarlierFix {
  private EarlierFix() {}

  /** Returns the id of the copy. Its start is delayed, so that no worker changes its tags. */
  static String copyOf(String fix, Sandbox sandbox) {
    String id = fix.substring(0, fix.lastIndexOf(':')) + ":earlierfix";
    WorkflowServiceStubs temporal =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget(sandbox.temporalAddress())
                .build());
    try {
      WorkflowClient client =
          WorkflowClient.newInstance(
              temporal,
              WorkflowClientOptions.newBuilder().setNamespace(sandbox.namespace()).build());
      // A value that is encrypted for one run cannot be read as another's.
      var started =
          ClearText.of(sandbox.configuration())
              .in(HistoryEvent.class, client.fetchHistory(fix).getEvents().getFirst())
              .getWorkflowExecutionStartedEventAttributes();
      List<String> tags = List.of("requester:alert:main", "mode:execute", "rules:8");
      var _ =
          temporal
              .blockingStub()
              .startWorkflowExecution(
                  StartWorkflowExecutionRequest.newBuilder()
                      .setNamespace(client.getOptions().getNamespace())
                      .setWorkflowId(id)
                      .setRequestId(id)
                      .setWorkflowType(started.getWorkflowType())
                      .setTaskQueue(started.getTaskQueue())
                      .setInput(started.getInput())
                      .setMemo(started.getMemo().toBuilder().removeFields(RunMemo.OPENER))
                      .setSearchAttributes(
                          SearchAttributes.newBuilder()
                              .putIndexedFields(
                                  RunTags.KEY.getName(),
                                  client
                                      .getOptions()
                                      .getDataConverter()
                                      .toPayload(tags)
                                      .orElseThrow()))
                      .setWorkflowStartDelay(Durations.fromDays(1))
                      .build());
      return id;
    } finally {
      temporal.shutdownNow();
    }
  }
}
