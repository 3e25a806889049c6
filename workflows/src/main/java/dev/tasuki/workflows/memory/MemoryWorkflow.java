package dev.tasuki.workflows.memory;

import dev.tasuki.runs.signed.WorkflowIds;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** A deduplication marker for one notice or alert. The starter starts it by signal-with-start. */
@WorkflowInterface
public interface MemoryWorkflow {
  String TYPE = "tasuki-memory";
  String AGAIN = "again";

  /**
   * The workflow id of what is remembered.
   *
   * @param what the id of a run, or a digest
   */
  static String idOf(String what) {
    return WorkflowIds.fit(TYPE + ":" + what);
  }

  @WorkflowMethod(name = TYPE)
  void run(Remembered thing);

  @SignalMethod(name = AGAIN, description = "It was heard of again. Sent by the starter.")
  void again();
}
