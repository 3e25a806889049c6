package dev.tasuki.workflows.run;

import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.testing.TestWorkflowEnvironment;

/** Stubs of workflows that a test is about to start. */
public final class TestStubs {
  private TestStubs() {}

  public static WorkflowStub of(
      TestWorkflowEnvironment temporal, String type, String id, String queue) {
    WorkflowOptions options =
        WorkflowOptions.newBuilder().setWorkflowId(id).setTaskQueue(queue).build();
    return temporal.getWorkflowClient().newUntypedWorkflowStub(type, options);
  }
}
