package dev.tasuki.workflows.lock;

import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.runs.signed.WorkflowIds;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/**
 * One lock. It ends when nobody holds it or waits for it; the next request starts it again, by
 * signal with start.
 */
@WorkflowInterface
public interface LockWorkflow {
  String TYPE = "tasuki-lock";
  String REQUEST = "request";
  String STATE = "state";

  /** The signal by which a run is told how its request stands; it carries {@code LockUpdate}. */
  String NEWS = "lockNews";

  /** As many runs may wait for one lock. */
  int LONGEST_QUEUE = 1_000;

  static String idOf(String key) {
    return WorkflowIds.fit(wholeIdOf(key));
  }

  /**
   * The lock key in a workflow id. For a shortened id it is not the real key, but {@link #idOf}
   * maps it back to the same id.
   */
  static String keyOf(String workflowId) {
    return workflowId.substring(Math.min(workflowId.length(), TYPE.length() + 1));
  }

  /** The id however long it is, as earlier releases had it. */
  static String wholeIdOf(String key) {
    return TYPE + ":" + key;
  }

  @WorkflowMethod(name = TYPE)
  void run(LockState state);

  /** A run wants the lock, or gives it back. */
  @SignalMethod(name = REQUEST, description = "A run wants the lock, or gives it back.")
  void request(LockRequest request);

  @QueryMethod(name = STATE, description = "Who has the lock, and who waits for it.")
  LockState state();
}
