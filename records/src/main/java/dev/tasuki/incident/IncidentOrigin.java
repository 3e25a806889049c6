package dev.tasuki.incident;

import dev.tasuki.incident.rule.IncidentRules;
import dev.tasuki.record.Person;
import java.time.Instant;
import java.util.List;

/**
 * An opening as it was allowed. The starter signs that of a person.
 *
 * @param owners the groups that own its targets: what {@code @owner} means
 * @param person {@link IncidentRecord#ofRun} for a run
 * @param clickId the same one of the same person opens one incident
 * @param announce whether Slack is configured
 */
public record IncidentOrigin(
    IncidentOpening opening,
    IncidentRules rules,
    List<String> owners,
    Person person,
    String clickId,
    Instant at,
    boolean announce) {
  public IncidentOrigin {
    owners = List.copyOf(owners);
  }
}
