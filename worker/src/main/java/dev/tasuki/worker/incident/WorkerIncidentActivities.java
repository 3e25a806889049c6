package dev.tasuki.worker.incident;

import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.protocol.journal.IncidentEntries;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.workflows.incident.IncidentActivities;
import dev.tasuki.workflows.namespace.IncidentClient;
import dev.tasuki.workflows.run.RunOperations;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.client.WorkflowQueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Journals the logs of incidents, and looks at their runs. */
public final class WorkerIncidentActivities implements IncidentActivities {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerIncidentActivities.class);

  private final WorkflowClient client;
  private final IncidentClient workflows;
  private final Journal journal;

  public WorkerIncidentActivities(WorkflowClient client, Journal journal) {
    this.client = client;
    this.workflows = new IncidentClient(client);
    this.journal = journal;
  }

  @Override
  public void journal(Entries all) {
    journal.append(
        all.entries().stream()
            .map(entry -> IncidentEntries.of(all.incident(), all.restricted(), entry))
            .toList());
  }

  @Override
  public Seen look(Wanted wanted) {
    List<IncidentRun> seen = new ArrayList<>();
    List<String> gone = new ArrayList<>();
    for (String id : wanted.runs()) {
      Optional<WorkflowExecutionMetadata> found =
          workflows
              .describe(id)
              .filter(run ->
                  List.of("", wanted.restrictedTo()).contains(IncidentClient.restrictedTo(run)));
      boolean open = found.filter(IncidentClient::isOpen).isPresent();
      if (found.isEmpty()) {
        gone.add(id);
      } else if (!open || wanted.watched().contains(id)) {
        Optional<IncidentRun> run = view(id);
        if (run.isEmpty() || (!open && run.get().open())) {
          // Of one that was terminated, what it had changed still counts.
          run.map(last ->
                  last.gone(Objects.requireNonNullElse(found.get().getCloseTime(), last.started())))
              .ifPresentOrElse(seen::add, () -> gone.add(id));
        } else {
          seen.add(run.get());
        }
      }
    }
    return new Seen(seen, gone);
  }

  /** Absent for a workflow that answers and is no run. */
  private Optional<IncidentRun> view(String id) {
    if (id.startsWith("tasuki-")) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          IncidentRun.of(
              client.newUntypedWorkflowStub(id).query(RunOperations.VIEW, RunView.class)));
    } catch (WorkflowQueryException e) {
      LOG.warn("a run of an incident cannot say how it stands ({})", e.getClass().getSimpleName());
      return Optional.empty();
    }
  }
}
