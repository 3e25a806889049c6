package dev.tasuki.workflows.incident;

import static dev.tasuki.workflows.handler.InWorkflow.now;

import io.temporal.workflow.Async;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One kind of work beside an incident, one piece at a time. What fails for a passing reason is
 * tried again by the lane and not by Temporal, so that no activity keeps a long history from being
 * begun anew, and a notice that is outdated meanwhile is not sent.
 */
final class Lane {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);

  private final Duration longestPause;
  private final Runnable changed;
  private Duration pause = FIRST_PAUSE;
  private Optional<Instant> rests = Optional.empty();
  private boolean busy;

  Lane(Duration longestPause, Runnable changed) {
    this.longestPause = longestPause;
    this.changed = changed;
  }

  boolean busy() {
    return busy;
  }

  boolean free() {
    return !busy && rests().isEmpty();
  }

  /** Until when it begins nothing. */
  Optional<Instant> rests() {
    return rests.filter(now()::isBefore);
  }

  /**
   * Begins a piece.
   *
   * @param work says whether it went well
   */
  void begin(BooleanSupplier work) {
    busy = true;
    var _ = Async.procedure(() -> ended(work.getAsBoolean()));
  }

  private void ended(boolean well) {
    busy = false;
    if (well) {
      pause = FIRST_PAUSE;
    } else {
      rests = Optional.of(now().plus(pause));
      pause = Collections.min(List.of(pause.multipliedBy(2), longestPause));
    }
    changed.run();
  }
}
