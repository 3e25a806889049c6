package dev.tasuki.workflows.standing;

import dev.tasuki.protocol.standing.BindingSurvey;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Carries a starter's survey to a worker that can reach the target. */
@WorkflowInterface
public interface SurveyWorkflow {
  String TYPE = "tasuki-survey";

  @WorkflowMethod(name = TYPE)
  BindingSurvey.Found run(BindingSurvey.Call call);
}
