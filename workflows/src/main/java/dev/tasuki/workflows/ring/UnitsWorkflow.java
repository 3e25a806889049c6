package dev.tasuki.workflows.ring;

import dev.tasuki.protocol.activity.UnitsRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Carries a starter's request to a worker that has the credentials for AWS Organizations. */
@WorkflowInterface
public interface UnitsWorkflow {
  String TYPE = "tasuki-units";

  @WorkflowMethod(name = TYPE)
  UnitsRequest.Listed run(UnitsRequest.Call call);
}
