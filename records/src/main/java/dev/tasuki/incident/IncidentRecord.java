package dev.tasuki.incident;

import dev.tasuki.record.Person;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A command to an incident as it was allowed. The starter signs that of a person.
 *
 * @param clickId the same one of the same person counts once
 */
public record IncidentRecord(
    String incident, IncidentCommand command, Person person, String clickId, Instant at) {
  private static final String RUN = "run:";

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
