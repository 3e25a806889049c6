package dev.tasuki.activities.trust;

import java.util.Optional;

/**
 * Reads facts from run histories, which only the Temporal server can write. Thread-safe.
 *
 * <p>Both methods throw a {@link dev.tasuki.problem.RunbookException} with {@code
 * TEMPORAL_UNREACHABLE} if Temporal does not respond.
 */
public interface RunHistories {
  /** How an execution began; empty when Temporal has none, or none any more. */
  Optional<ExecutionStart> beginning(String workflowId, String runId);

  /**
   * The order by which a run started a child; empty when its history holds none.
   *
   * @param child workflow id of the child
   */
  Optional<ChildOrder> childOrder(String workflowId, String runId, String child);
}
