package dev.tasuki.starter.alert;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.run.LostRuns;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.starter.run.RunEndings;
import dev.tasuki.starter.run.RunEndings.Ending;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.Runs;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Finds the run that an episode of an alert has had, even one that Temporal has forgotten. */
final class ExistingRuns {
  /** Temporal keeps a run for at least a day after its end. */
  private static final Duration SURELY_KEPT = Duration.ofHours(23);

  private static final int REMEMBERED = 20_000;

  private final Runs runs;
  private final LostRuns lost;
  private final RunEndings endings;
  private final Memories memories;
  private final Clock clock;

  /** Id that an alert wants → the run that it joins. */
  private final Cache<String, String> found =
      CacheBuilder.newBuilder()
          .maximumSize(REMEMBERED)
          .expireAfterWrite(Duration.ofSeconds(5))
          .build();

  /** A storm that is sent again goes straight to the breakers, which know what they let through. */
  private final Cache<String, Boolean> heldBack =
      CacheBuilder.newBuilder()
          .maximumSize(REMEMBERED)
          .expireAfterWrite(Duration.ofMinutes(2))
          .build();

  ExistingRuns(Runs runs, LostRuns lost, RunEndings endings, Memories memories, Clock clock) {
    this.endings = endings;
    this.runs = runs;
    this.lost = lost;
    this.memories = memories;
    this.clock = clock;
  }

  /** Whether an alert joins an existing run or starts a new one. */
  sealed interface Choice {
    WantedRun wanted();

    record Join(WantedRun wanted, String run) implements Choice {}

    record Start(WantedRun wanted) implements Choice {}
  }

  /**
   * The latest run of an episode.
   *
   * @param further how many runs came after the first
   */
  private record Latest(String id, int further, Ending ending) {}

  Choice of(WantedRun asked) {
    String known = found.getIfPresent(asked.ids().getFirst());
    if (known != null) {
      return new Choice.Join(asked, known);
    }
    WantedRun wanted = asked.past(lost);
    String id = wanted.ids().getFirst();
    Choice choice =
        wanted.ids().size() == 1 && heldBack.getIfPresent(id) != null
            ? new Choice.Start(wanted)
            : choose(wanted, id);
    if (choice instanceof Choice.Join join) {
      found.put(asked.ids().getFirst(), join.run());
    }
    return choice;
  }

  private Choice choose(WantedRun wanted, String id) {
    if (!had(id, wanted.alert())) {
      return wanted.ids().stream()
          .skip(1)
          .filter(other -> runs.presence(other) != RunPresence.NONE)
          .findFirst()
          .<Choice>map(other -> new Choice.Join(wanted, other))
          .orElseGet(() -> new Choice.Start(wanted));
    }
    if (!wanted.mayHaveFurtherRuns()) {
      return new Choice.Join(wanted, id);
    }
    Latest latest = latest(wanted);
    return latest.ending() instanceof Ending.NoAction(Instant ended)
            && FurtherRuns.due(wanted.alert(), latest.further(), ended, clock.instant())
        ? new Choice.Start(wanted.further(latest.further() + 1).past(lost))
        : new Choice.Join(wanted, latest.id());
  }

  /** The ids of the runs that may be open for an episode. */
  List<String> mayBeOpen(WantedRun asked) {
    WantedRun wanted = asked.past(lost);
    return wanted.mayHaveFurtherRuns() ? List.of(latest(wanted).id()) : wanted.ids();
  }

  private Latest latest(WantedRun wanted) {
    String id = wanted.ids().getFirst();
    for (int further = 0; ; further++) {
      Ending ending = endings.of(id);
      String next = lost.current(wanted.further(further + 1).start().id());
      if (ending instanceof Ending.Other
          || further == FurtherRuns.MOST
          || !had(next, wanted.alert())) {
        return new Latest(id, further, ending);
      }
      id = next;
    }
  }

  private boolean had(String id, Alert alert) {
    if (!alert.repeats()) {
      // One call, which counts in a storm. A run that is not remembered yet is joined by its start.
      boolean remembered = memories.hadRun(id);
      if (remembered) {
        memories.answered(id);
      }
      return remembered;
    }
    boolean mayBeForgotten = alert.since().plus(SURELY_KEPT).isBefore(clock.instant());
    RunPresence presence = runs.presence(id);
    boolean had = presence != RunPresence.NONE || (mayBeForgotten && memories.hadRun(id));
    if (had && (mayBeForgotten || presence == RunPresence.OVER)) {
      memories.answered(id);
    }
    return had;
  }

  void heldBack(WantedRun wanted) {
    heldBack.asMap().putIfAbsent(wanted.ids().getFirst(), true);
  }

  /** What is not repeated regularly may next come when Temporal has forgotten its run. */
  void started(WantedRun wanted) {
    heldBack.invalidate(wanted.ids().getFirst());
    if (!wanted.alert().repeats()) {
      memories.answered(wanted.ids().getFirst());
    }
  }
}
