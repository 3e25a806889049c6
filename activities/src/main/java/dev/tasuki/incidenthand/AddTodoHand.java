package dev.tasuki.incidenthand;

import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Prepared;
import dev.tasuki.activity.PreparingHand;
import dev.tasuki.attempt.IncidentAccess;
import dev.tasuki.catalogue.incident.AddTodo.Input;
import dev.tasuki.catalogue.incident.UpdateIncident.Output;
import dev.tasuki.incident.IncidentCommand;

/** Adds one todo, without a ticket yet. */
public record AddTodoHand(IncidentAccess incidents) implements PreparingHand<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return CommandOfStep.of(
        incidents,
        input.id(),
        new IncidentCommand.Todo(input.what(), input.owner(), input.due(), ""),
        attempt);
  }
}
