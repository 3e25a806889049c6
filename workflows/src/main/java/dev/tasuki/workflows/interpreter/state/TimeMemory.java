package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** When a step began and ended, how long it may take, and what has stopped its clock. */
@JsonFields
public final class TimeMemory {
  private Optional<Instant> started = Optional.empty();
  private Optional<Instant> ended = Optional.empty();
  private Optional<Instant> deadline = Optional.empty();
  private Optional<Instant> stoppedAt = Optional.empty();
  private Optional<Standstill> standstill = Optional.empty();

  public Optional<Instant> started() {
    return started;
  }

  /** A step that is retried keeps the time at which it first began. */
  public void start(Instant now) {
    started = Optional.of(started.orElse(now));
  }

  public Optional<Instant> ended() {
    return ended;
  }

  void end(Instant now) {
    ended = Optional.of(now);
  }

  public Optional<Instant> deadline() {
    return deadline;
  }

  public void limitTo(Instant latest) {
    deadline = Optional.of(latest);
  }

  public boolean isUp(Instant now) {
    return deadline.filter(it -> !now.isBefore(it)).isPresent();
  }

  /** The next attempt gets the step's whole timeout again. */
  public void dropDeadline() {
    deadline = Optional.empty();
  }

  /** The pause or freeze that blocks the step; absent if that is the run's own pause. */
  public Optional<Standstill> standstill() {
    return standstill;
  }

  /** Suspends the timeout, because a pause, a freeze or the journal blocks the step. */
  public void suspend(Instant now, Optional<Standstill> by) {
    stoppedAt = Optional.of(now);
    standstill = by;
  }

  /** Extends the deadline by the time that the step was blocked. */
  public void resume(Instant now) {
    Duration blocked = Duration.between(stoppedAt.orElse(now), now);
    deadline = deadline.map(it -> it.plus(blocked));
    stoppedAt = Optional.empty();
    standstill = Optional.empty();
  }
}
