package dev.tasuki.workflows.run;

import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.workflows.handler.InWorkflow;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tells a run's incident how the run stands. When it is told depends on no text, so that texts stay
 * free to change under open runs.
 */
final class IncidentUpdates {
  private final Optional<String> incident;
  private List<Object> told = List.of();

  IncidentUpdates(Optional<Occasion> occasion) {
    incident = occasion.filter(it -> it.severity().isPresent()).map(Occasion::incident);
  }

  /**
   * Tells it if anything has happened that the incident keeps.
   *
   * @param whole made only then: it grows with the run
   */
  void tell(RunView excerpt, Supplier<RunView> whole) {
    if (incident.isEmpty()) {
      return;
    }
    List<Object> now =
        List.of(
            excerpt.state(),
            excerpt.open().approvals().stream()
                .map(it -> List.of(it.gate(), it.revision(), it.approved()))
                .toList(),
            excerpt.open().forms().stream().map(it -> List.of(it.path(), it.revision())).toList(),
            excerpt.open().held().stream().map(it -> List.of(it.path(), it.revision())).toList(),
            excerpt.changes().stream()
                .map(it -> List.of(it.path(), it.certain(), it.undo()))
                .toList());
    if (!now.equals(told)) {
      told = now;
      InWorkflow.tell(
          IncidentWorkflow.idOf(incident.get()), IncidentWorkflow.RUN, IncidentRun.of(whole.get()));
    }
  }
}
