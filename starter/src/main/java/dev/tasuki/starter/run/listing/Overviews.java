package dev.tasuki.starter.run.listing;

import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.run.memo.Waiting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Looks how everything stands, by a fixed number of requests to Temporal's visibility, however many
 * runs there are, and without any worker.
 */
public final class Overviews {
  /** The maximum number of kinds of open items to show separately. Newer items are merged. */
  private static final int MOST = 100;

  private static final String OTHER = "other";
  private static final String NOBODY = "nobody";

  private final RunIndex runs;
  private final RunLocks locks;
  private final ConfiguredTargets targets;

  public Overviews(RunIndex runs, RunLocks locks, ConfiguredTargets targets) {
    this.runs = runs;
    this.locks = locks;
    this.targets = targets;
  }

  /**
   * One look.
   *
   * @throws RunbookException {@code TEMPORAL_UNREACHABLE}
   */
  public Overview look() {
    SortedMap<RunState, Long> states = new TreeMap<>();
    for (RunState state : RunState.values()) {
      if (!state.ended()) {
        states.put(state, runs.open(state));
      }
    }
    boolean waits =
        states.getOrDefault(RunState.WAITING, 0L) + states.getOrDefault(RunState.HELD, 0L) > 0;
    return new Overview(
        states, open(waits ? runs.waiting() : List.of(), targets::named), locks.overview());
  }

  /**
   * What users have to do, the oldest first.
   *
   * @param places by name; whose owner gives the orders for held steps
   */
  static List<Overview.Open> open(
      List<WaitingRun> waiting, Function<String, Optional<Target>> places) {
    List<Overview.Open> all =
        merged(
            waiting.stream().flatMap(run -> run.open().stream().map(one -> of(run, one, places))));
    if (all.size() <= MOST) {
      return all;
    }
    List<Overview.Open> shown = new ArrayList<>(all.subList(0, MOST));
    shown.addAll(
        merged(
            all.subList(MOST, all.size()).stream()
                .map(one ->
                    new Overview.Open(one.what(), OTHER, OTHER, one.number(), one.since()))));
    return shown;
  }

  private static Overview.Open of(
      WaitingRun run, Waiting one, Function<String, Optional<Target>> places) {
    String group =
        one.who().isEmpty()
            ? places.apply(run.target()).map(Target::owner).orElse("")
            : String.join(" ", one.who());
    return new Overview.Open(
        one.what(), run.runbook(), group.isEmpty() ? NOBODY : group, one.number(), one.since());
  }

  private static List<Overview.Open> merged(Stream<Overview.Open> all) {
    SortedMap<String, Overview.Open> byName = new TreeMap<>();
    all.forEach(one ->
        byName.merge(
            String.join(" ", one.what().name(), one.runbook(), one.group()),
            one,
            Overview.Open::with));
    return byName.values().stream().sorted(Comparator.comparing(Overview.Open::since)).toList();
  }
}
