package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.Optional;

/** Counts the attempts of an action or child run. A group of them shares a token and a deadline. */
@JsonFields
public final class AttemptMemory {
  private int attempts;
  private int group = 1;
  private int attempt;
  private int turnedAway;
  private Optional<Instant> tokenSince = Optional.empty();
  private Optional<Instant> unreachableSince = Optional.empty();
  private Optional<RunbookError> failure = Optional.empty();
  private boolean cancelling;
  private boolean probeOwed;

  public int total() {
    return attempts;
  }

  public int group() {
    return group;
  }

  public int inGroup() {
    return attempt;
  }

  /** How many calls a handler has refused without their counting as attempts. */
  public int turnedAway() {
    return turnedAway;
  }

  /** When the first request with this group's token may have been sent. */
  public Optional<Instant> tokenSince() {
    return tokenSince;
  }

  public void begin(Instant now) {
    attempts++;
    attempt++;
    cancelling = false;
    if (attempt == 1 || tokenSince.isEmpty()) {
      tokenSince = Optional.of(now);
    }
  }

  /** No worker has taken the attempt, so it does not count. */
  public void withdraw() {
    attempt--;
    attempts--;
  }

  /** A pause or the like has kept the attempt from acting, so it does not count. */
  public void turnAway() {
    withdraw();
    turnedAway++;
  }

  /** Records that the script could not be started, and returns when the outage began. */
  public Instant unreachable(Instant now) {
    unreachableSince = Optional.of(unreachableSince.orElse(now));
    return unreachableSince.get();
  }

  public void forgetOutage() {
    unreachableSince = Optional.empty();
  }

  /** The error of the last failed attempt, kept even if the step times out later. */
  public Optional<RunbookError> failure() {
    return failure;
  }

  public void fail(RunbookError error) {
    failure = Optional.of(error);
  }

  public void forgetFailure() {
    failure = Optional.empty();
  }

  /** Whether the run has asked the attempt in flight to stop. */
  public boolean cancelling() {
    return cancelling;
  }

  public void cancel() {
    cancelling = true;
  }

  public void end() {
    cancelling = false;
  }

  /** Whether the worker lacked the plug-in for the last probe, so that a retry probes again. */
  public boolean probeOwed() {
    return probeOwed;
  }

  public void oweProbe(boolean owed) {
    probeOwed = owed;
  }

  void newGroup() {
    group++;
    attempt = 0;
    forgetOutage();
  }
}
