package com.example.billing;

import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** The undo of {@link DrainQueue}. */
@WorkflowInterface
public interface RefillQueue {

  /** Tasuki takes {@code queue} from the input of the drain, and {@code batch} from its output. */
  record Input(String queue, String batch) {}

  @WorkflowMethod
  void refill(Input input);
}
