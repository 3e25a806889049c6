package dev.tasuki.activities.shipped;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.incident.AddActionItemHandler;
import dev.tasuki.activities.incident.GetIncidentHandler;
import dev.tasuki.activities.incident.OpenIncidentHandler;
import dev.tasuki.activities.incident.ReportCleanupItemsHandler;
import dev.tasuki.activities.incident.StartDiagnosesHandler;
import dev.tasuki.activities.incident.UpdateIncidentHandler;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.incident.IncidentSettings;
import dev.tasuki.protocol.incident.IncidentAccess;
import java.util.List;

/** The handlers of {@code incident.*}. They need a worker's way to the incidents. */
public final class IncidentHandlers {
  private IncidentHandlers() {}

  public static List<ActionHandler<?, ?>> on(
      IncidentAccess incidents, TasukiConfiguration configuration) {
    IncidentSettings settings = configuration.incidents();
    return List.of(
        new AddActionItemHandler(incidents),
        new GetIncidentHandler(
            incidents,
            settings.tickets().orElse(""),
            configuration.language(),
            configuration.zone()),
        new OpenIncidentHandler(incidents, settings.rules().csirt()),
        new ReportCleanupItemsHandler(incidents),
        new StartDiagnosesHandler(incidents),
        new UpdateIncidentHandler(incidents));
  }
}
