package dev.tasuki.activities.incident;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.incident.ReportCleanupItems.Input;
import dev.tasuki.catalogue.incident.UpdateIncident.Output;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.protocol.incident.IncidentAccess;

/** Reports the cleanup items that a run found to its incident. */
public record ReportCleanupItemsHandler(IncidentAccess incidents)
    implements PreparingHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return CommandOfStep.of(
        incidents, input.id(), new IncidentCommand.Found(input.actions(), input.left()), attempt);
  }
}
