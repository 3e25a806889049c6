package dev.tasuki.incidents.drill;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tasuki.incidents.rule.IncidentSeverity;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One event of a scenario. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Inject.Fault.class, name = "fault"),
  @JsonSubTypes.Type(value = Inject.Alert.class, name = "alert"),
  @JsonSubTypes.Type(value = Inject.Sign.class, name = "sign"),
  @JsonSubTypes.Type(value = Inject.Absence.class, name = "absent"),
  @JsonSubTypes.Type(value = Inject.Press.class, name = "press")
})
public sealed interface Inject {
  /** The shipped runbook that the inject {@code logs} starts. */
  String PLANTS_LOGS = "drill-log-lines";

  /** From the beginning of the drill. */
  Duration at();

  /**
   * A run that breaks something, or plants logs.
   *
   * @param restore puts back what the run's own undo does not
   */
  record Fault(Duration at, Start start, Optional<Start> restore) implements Inject {
    public Stream<Start> starts() {
      return Stream.concat(Stream.of(start), restore.stream());
    }
  }

  /** The first one opens the incident and pages responders; a later one is a line in its log. */
  record Alert(
      Duration at, String title, IncidentSeverity severity, String service, boolean security)
      implements Inject {}

  /** A clue for the participants, who cannot tell whether it is true or misleading. */
  record Sign(Duration at, String text) implements Inject {}

  /** From now on this person must not answer or approve. */
  record Absence(Duration at, String person) implements Inject {}

  /** A question of the press, which wants a customer update. */
  record Press(Duration at, String question) implements Inject {}

  /** A runbook with its target and parameters. */
  record Start(String runbook, String target, SortedMap<String, Object> parameters) {
    public Start {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }
  }
}
