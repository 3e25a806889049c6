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
 * Runs one kind of an incident's background work, one task at a time. The lane retries transient
 * failures itself, instead of Temporal, so that no pending activity blocks continue-as-new and
 * outdated notices are not sent.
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
