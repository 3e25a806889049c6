package dev.tasuki.activities.incident;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.incident.UpdateIncident;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.protocol.incident.IncidentAccess;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;

/** Sends the command of a step under its token, by which the incident counts it once. */
final class CommandOfStep {
  private CommandOfStep() {}

  static Prepared<UpdateIncident.Output> of(
      IncidentAccess incidents, String id, IncidentCommand command, Attempt attempt) {
    return Prepared.change(
        Map.of(),
        List.of(Text.of("incident.orders", id)),
        () -> {
          attempt.fence();
          var _ = incidents.order(attempt.call().run(), id, command, attempt.call().token());
          return new UpdateIncident.Output(true);
        });
  }
}
