package dev.tasuki.activities.systems.pager;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.catalogue.systems.PagerIncident.Input;
import dev.tasuki.catalogue.systems.PagerIncident.Output;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the status of the newest PagerDuty incident with a given key. */
public record PagerIncidentHandler(Systems systems) implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    NamedSystem system =
        systems
            .configured()
            .having(
                input.system(),
                PagerDutyIncidents.API_KEY,
                attempt.call().target(),
                SystemKind.PAGERDUTY);
    PagerDutyIncidents incidents = new PagerDutyIncidents(systems.client(system));
    return incidents
        .newest(input.key())
        .map(incident -> output(incident, incidents.log(incident.id("/id"))))
        .orElse(new Output("none", false, "", Instant.EPOCH, "", 0, ""));
  }

  private static Output output(SystemAnswer incident, List<SystemAnswer> log) {
    String status = incident.text("/status");
    if (!status.matches("triggered|acknowledged|resolved")) {
      throw incident.unexpected("/status");
    }
    Optional<SystemAnswer> first = entries(log, "acknowledge").findFirst();
    return new Output(
        status,
        !status.equals("triggered"),
        first.map(entry -> entry.line("/agent/summary", 200)).orElse(""),
        first.map(entry -> entry.instant("/created_at")).orElse(Instant.EPOCH),
        incident.line("/assignments/0/assignee/summary", 200),
        1 + entries(log, "escalate").count(),
        incident.line("/html_url", 2_000));
  }

  private static Stream<SystemAnswer> entries(List<SystemAnswer> log, String type) {
    return log.stream().filter(entry -> entry.text("/type").equals(type + "_log_entry"));
  }
}
