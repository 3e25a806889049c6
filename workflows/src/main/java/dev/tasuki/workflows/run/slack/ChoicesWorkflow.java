package dev.tasuki.workflows.run.slack;

import dev.tasuki.protocol.activity.ChoicesRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Carries a starter's request for choices to a worker that has the cluster's credentials. */
@WorkflowInterface
public interface ChoicesWorkflow {
  String TYPE = "tasuki-choices";

  @WorkflowMethod(name = TYPE)
  ChoicesRequest.Listed run(ChoicesRequest.Call call);
}
