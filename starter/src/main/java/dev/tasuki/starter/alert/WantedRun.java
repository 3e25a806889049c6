package dev.tasuki.starter.alert;

import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.breaker.StormShare;
import dev.tasuki.starter.run.AlertStart;
import dev.tasuki.starter.run.LostRuns;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A run that an alert wants, and that may be started.
 *
 * @param proposed whether it only proposes itself to users
 * @param command by which a person starts it
 * @param ids of this run, and then of others that the alert joins if they exist
 * @param limited why it only diagnoses though trigger and integration say {@code execute}
 */
record WantedRun(
    RunStart start,
    boolean proposed,
    String command,
    Alert alert,
    List<String> ids,
    Optional<RunbookException> limited) {
  private static final int DIGITS = 16;

  String runbook() {
    return start.runbook().definition().id();
  }

  /** A diagnosis reads no premise, and the events of a window get a run in the next one anyway. */
  boolean mayHaveFurtherRuns() {
    return start.mode() == Mode.EXECUTE && ids.size() == 1;
  }

  /** One of the {@link FurtherRuns} of the same alert, from 1. */
  WantedRun further(int number) {
    RunStart next = start.further(number);
    return new WantedRun(next, proposed, command, alert, List.of(next.id()), limited);
  }

  /** The same with none of the ids whose runs Temporal has lost. */
  WantedRun past(LostRuns lost) {
    RunStart current = lost.current(start);
    List<String> all =
        Stream.concat(Stream.of(current.id()), ids.stream().skip(1).map(lost::current)).toList();
    return new WantedRun(current, proposed, command, alert, all, limited);
  }

  /** As the breakers look at it. */
  AlertStart asked(Integration integration) {
    return new AlertStart(
        start,
        alert().name(),
        alert().since(),
        command,
        things(),
        new StormShare(
            alert.severity(), alert.repeats(), integration.settings().criticalReserve()));
  }

  /**
   * The keys that identify a recurring failure: the alert's fingerprint, and the run's subject,
   * which another alert may also name.
   */
  private List<String> things() {
    List<String> things = new ArrayList<>();
    things.add(
        "alert "
            + alert().identity()
            + alert().partIn(start.parameters()).map("#"::concat).orElse(""));
    RunbookDefinition runbook = start.runbook().definition();
    SortedMap<String, Object> about = new TreeMap<>();
    for (Parameter parameter : runbook.parameters()) {
      if (parameter.required() && start.parameters().containsKey(parameter.name())) {
        about.put(parameter.name(), start.parameters().get(parameter.name()));
      }
    }
    if (!about.isEmpty()) {
      String digest = Json.digest(about);
      things.add("about " + digest.substring(digest.length() - DIGITS));
    }
    return things;
  }
}
