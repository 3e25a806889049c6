package dev.tasuki.incidenthand;

import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Prepared;
import dev.tasuki.activity.PreparingHand;
import dev.tasuki.attempt.IncidentAccess;
import dev.tasuki.catalogue.incident.ReportLeftovers.Input;
import dev.tasuki.catalogue.incident.UpdateIncident.Output;
import dev.tasuki.incident.IncidentCommand;

/** Passes on what a run has found. */
public record ReportLeftoversHand(IncidentAccess incidents)
    implements PreparingHand<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return CommandOfStep.of(
        incidents, input.id(), new IncidentCommand.Found(input.actions(), input.left()), attempt);
  }
}
