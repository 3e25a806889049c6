package dev.tasuki.runs.view.parts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Triage;
import dev.tasuki.runs.start.Mode;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Who started a run, why, and with what. None of it changes while the run goes on.
 *
 * @param firstRunId Temporal's id of the first execution; a decision counts for this run only
 * @param bundle the reviewed bundle that was in force; absent if there was none
 * @param triage present for a diagnosis that the triage of an incident has started
 * @param agent the AI agent that started the run, and wrote its reason
 * @param drill whether the run is practice
 * @param origin the diagnosis whose fix the run carries out
 */
public record StartDetails(
    String firstRunId,
    String definitionDigest,
    Person requester,
    Mode mode,
    String reason,
    SortedMap<String, Object> parameters,
    Optional<AlertOrigin> alert,
    @JsonProperty("started") Instant at,
    Optional<String> bundle,
    Optional<Triage> triage,
    Optional<String> agent,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean drill,
    Optional<FixOrigin> origin) {
  public StartDetails {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }

  /** As {@link dev.tasuki.runs.signed.StartRecord#accountable}. */
  public Person accountable() {
    return origin.map(FixOrigin::openedBy).orElse(requester);
  }
}
