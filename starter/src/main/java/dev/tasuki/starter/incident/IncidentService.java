package dev.tasuki.starter.incident;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import java.util.List;
import java.util.Optional;

/**
 * What users in Slack can do to incidents, by the same rules as everywhere. Each method throws a
 * {@link dev.tasuki.values.error.RunbookException} whose message is for that person.
 */
public interface IncidentService {
  /** The same {@code clickId} of the same person is the same incident. */
  IncidentView open(Person person, IncidentOpening opening, String clickId);

  Answer order(Person person, String incident, IncidentCommand command, String clickId);

  /** One incident, by its id or its number. */
  IncidentView view(Person person, String incident);

  /** The open ones, or all, newest first. */
  List<IncidentView> list(Person person, boolean all);

  /** The incident whose channel this is. */
  Optional<String> inChannel(Person person, String channel);
}
