package dev.tasuki.incidents.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SignedAs;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An authorized command to an incident. The starter signs it if it comes from a user.
 *
 * @param clickId the idempotency key, per person
 * @param gone the commander and the owners of regulatory notifications that tasuki.yml no longer
 *     has; omitted from JSON if empty, so that older signatures still verify
 */
@SignedAs("IncidentRecord")
public record IncidentRecord(
    String incident,
    IncidentCommand command,
    Person person,
    String clickId,
    Instant at,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> gone) {
  /** The name under which a drill speaks in its incident. */
  public static final String DRILL_CONTROL = "drill:control";

  private static final String RUN = "run:";

  public IncidentRecord {
    gone = List.copyOf(gone);
  }

  /** For an incident whose commander and notification owners are all still in tasuki.yml. */
  public IncidentRecord(
      String incident, IncidentCommand command, Person person, String clickId, Instant at) {
    this(incident, command, person, clickId, at, List.of());
  }

  /** The name under which a run speaks. */
  public static Person ofRun(String run) {
    return new Person(RUN + run, List.of());
  }

  /** The id of the run that has this name; empty for anybody else. */
  public static Optional<String> runOf(String name) {
    return name.startsWith(RUN) ? Optional.of(name.substring(RUN.length())) : Optional.empty();
  }

  /** False for runs, alerts, schedules and clients of the API, whose names have a colon. */
  public static boolean isHuman(Person person) {
    return !person.name().contains(":");
  }
}
