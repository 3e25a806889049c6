package dev.tasuki.activities.workflow;

import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The connections of the declared workflows. Each is opened at its first use, and then shared. */
public final class TeamNamespaces implements AutoCloseable {
  private final TemporalSettings own;
  private final Function<TemporalSettings, WorkflowServiceStubs> connect;
  private final Map<TemporalSettings, WorkflowServiceStubs> open = new ConcurrentHashMap<>();

  public TeamNamespaces(
      TemporalSettings own, Function<TemporalSettings, WorkflowServiceStubs> connect) {
    this.own = own;
    this.connect = connect;
  }

  TeamNamespace of(DeclaredWorkflow workflow) {
    return at(workflow.temporal(), workflow);
  }

  private TeamNamespace at(TemporalSettings place, DeclaredWorkflow workflow) {
    return new TeamNamespace(
        open.computeIfAbsent(place, connect), place, workflow.action().timing().request());
  }

  /**
   * Describes the workflow's namespace, if Tasuki may read that.
   *
   * @throws RunbookException if it is missing, or may be Tasuki's own under another address
   */
  Optional<TeamNamespace.Description> check(DeclaredWorkflow workflow) {
    Optional<TeamNamespace.Description> theirs = of(workflow).describe();
    if (workflow.route().namespace().equalsIgnoreCase(own.namespace())) {
      Optional<TeamNamespace.Description> ours = at(own, workflow).describe();
      if (theirs.isEmpty() || ours.isEmpty() || theirs.get().id().equals(ours.get().id())) {
        throw new RunbookException(
            RunbookError.NOT_ALLOWED,
            Text.of("workflow.own-namespace", own.namespace(), workflow.route().address()));
      }
    }
    return theirs;
  }

  @Override
  public void close() {
    open.values().forEach(WorkflowServiceStubs::shutdownNow);
  }
}
