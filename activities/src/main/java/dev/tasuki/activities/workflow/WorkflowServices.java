package dev.tasuki.activities.workflow;

import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * What the handlers of all declared workflows share.
 *
 * @param restoredAt when Temporal's database was last restored from a backup
 */
public record WorkflowServices(
    TeamNamespaces namespaces, InstantSource clock, Optional<Instant> restoredAt) {
  /** How many of a worker's activities may stay attached. Further workflows are only polled. */
  private static final int WATCHERS = 8;

  public List<WorkflowHandler> handlers(Collection<DeclaredWorkflow> workflows) {
    Semaphore watchers = new Semaphore(WATCHERS);
    return workflows.stream()
        .map(workflow -> new WorkflowHandler(workflow, this, watchers))
        .toList();
  }
}
