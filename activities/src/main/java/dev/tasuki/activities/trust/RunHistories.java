package dev.tasuki.activities.trust;

import java.util.Optional;

/**
 * Reads facts from run histories, which only the Temporal server can write. Thread-safe.
 *
 * <p>Both methods throw a {@link dev.tasuki.values.error.RunbookException} with {@code
 * TEMPORAL_UNREACHABLE} if Temporal does not respond.
 */
public interface RunHistories {
  /**
   * Returns the start of an execution; empty if Temporal does not have it, or no longer does. An
   * empty run id means the latest.
   */
  Optional<ExecutionStart> beginning(String workflowId, String runId);

  /** Returns the start of the child with this workflow id; empty if the history has none. */
  Optional<ChildOrder> childOrder(String workflowId, String runId, String child);
}
