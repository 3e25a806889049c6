package dev.tasuki.activities.incident;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.incident.AddActionItem.Input;
import dev.tasuki.catalogue.incident.UpdateIncident.Output;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.protocol.incident.IncidentAccess;

/** Adds one action item, without a ticket yet. */
public record AddActionItemHandler(IncidentAccess incidents)
    implements PreparingHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return CommandOfStep.of(
        incidents,
        input.id(),
        new IncidentCommand.ActionItem(input.what(), input.owner(), input.due(), ""),
        attempt);
  }
}
