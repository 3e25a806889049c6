package dev.tasuki.starter.alert;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.source.Alert;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** Finds the run that an episode of an alert has had, even one that Temporal has forgotten. */
final class ExistingRuns {
  /** Temporal keeps a run for at least a day after its end. */
  private static final Duration SURELY_KEPT = Duration.ofHours(23);

  private static final int REMEMBERED = 20_000;

  private final Runs runs;
  private final Memories memories;
  private final Clock clock;

  /**
   * Id that an alert wants → the run that it joins. A run that existed never stops having done so.
   */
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

  ExistingRuns(Runs runs, Memories memories, Clock clock) {
    this.runs = runs;
    this.memories = memories;
    this.clock = clock;
  }

  Optional<String> of(WantedRun wanted) {
    String id = wanted.ids().getFirst();
    Optional<String> known = Optional.ofNullable(found.getIfPresent(id));
    if (known.isPresent() || (wanted.ids().size() == 1 && heldBack.getIfPresent(id) != null)) {
      return known;
    }
    Optional<String> run =
        had(id, wanted.alert())
            ? Optional.of(id)
            : wanted.ids().stream()
                .skip(1)
                .filter(other -> runs.presence(other) != Runs.Presence.NONE)
                .findFirst();
    run.ifPresent(one -> found.put(id, one));
    return run;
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
    Runs.Presence presence = runs.presence(id);
    boolean had = presence != Runs.Presence.NONE || (mayBeForgotten && memories.hadRun(id));
    if (had && (mayBeForgotten || presence == Runs.Presence.OVER)) {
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
