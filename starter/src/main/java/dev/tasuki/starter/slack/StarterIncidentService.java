package dev.tasuki.starter.slack;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.slack.dialog.IncidentService;
import java.util.List;
import java.util.Optional;

/** Passes what users do in Slack on to the same service that the API calls. */
record StarterIncidentService(Incidents incidents) implements IncidentService {
  @Override
  public IncidentView open(Person person, IncidentOpening opening, String clickId) {
    return incidents.open(person, opening, clickId);
  }

  @Override
  public Answer order(Person person, String incident, IncidentCommand command, String clickId) {
    return incidents.order(person, incident, command, clickId);
  }

  @Override
  public IncidentView view(Person person, String incident) {
    return incidents.view(person, incident);
  }

  @Override
  public List<IncidentView> list(Person person) {
    return incidents.list(person, false);
  }

  @Override
  public Optional<String> inChannel(Person person, String channel) {
    return incidents.inChannel(person, channel);
  }
}
