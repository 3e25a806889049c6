package dev.tasuki.runbook.testing;

import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.problem.Place;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A test case, merged with the file's shared settings.
 *
 * @param place the position of its name
 * @param begins the start time on the run's clock
 * @param requester the user who starts the run, and the only one barred from approving
 * @param parameters validated JSON values, including defaults
 * @param answers responses by step path, step id, action or guard; one per attempt, with the last
 *     repeating
 * @param people the responders' actions, in order for each step
 * @param occasion the run's incident, and whether it is a drill
 * @param alert if present, it is only matched against the triggers and nothing runs
 */
public record RunbookTestCase(
    String name,
    Place place,
    Mode mode,
    Target target,
    Instant begins,
    String requester,
    String reason,
    SortedMap<String, Object> parameters,
    SortedMap<String, List<Reply>> answers,
    List<PersonAct> people,
    Expectations expect,
    Optional<Occasion> occasion,
    Optional<RunbookTestAlert> alert) {
  /** When runs of tests begin, where the file does not say. */
  public static final Instant BEGINS = Instant.parse("2026-01-05T09:00:00Z");

  public RunbookTestCase {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    answers = Collections.unmodifiableSortedMap(new TreeMap<>(answers));
    people = List.copyOf(people);
  }
}
