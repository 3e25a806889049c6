package com.example.billing;

import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** The workflow that a runbook calls. It gets the step's inputs as one JSON object. */
@WorkflowInterface
public interface DrainQueue {

  record Input(String queue) {}

  record Output(int moved, String batch) {}

  @WorkflowMethod
  Output drain(Input input);
}
