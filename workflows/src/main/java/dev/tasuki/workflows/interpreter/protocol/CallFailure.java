package dev.tasuki.workflows.interpreter.protocol;

import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The failure of an activity call.
 *
 * @param neverStarted whether no worker picked it up, so it certainly had no effect
 * @param lost whether a worker picked it up but did not respond in time
 * @param delay the retry delay that the target asked for
 * @param hint the attempt's progress, from its last heartbeat or its failure details; not proof
 * @param reset as {@link dev.tasuki.protocol.activity.FailureDetails#reset}
 * @param standstill as {@link dev.tasuki.protocol.activity.FailureDetails#standstill}
 * @param untouched as {@link dev.tasuki.protocol.activity.FailureDetails#untouched}
 */
public record CallFailure(
    RunbookError code,
    Text message,
    boolean neverStarted,
    boolean lost,
    Optional<Duration> delay,
    Optional<SortedMap<String, Object>> hint,
    Optional<String> reset,
    Optional<Standstill> standstill,
    boolean untouched) {
  /** Creates a failure that involves no reset, pause or freeze. */
  public CallFailure(
      RunbookError code,
      Text message,
      boolean neverStarted,
      boolean lost,
      Optional<Duration> delay,
      Optional<SortedMap<String, Object>> hint) {
    this(code, message, neverStarted, lost, delay, hint, Optional.empty(), Optional.empty(), false);
  }

  /** A failure that the handler itself reported. */
  public static CallFailure reported(RunbookError code, Text message) {
    return new CallFailure(code, message, false, false, Optional.empty(), Optional.empty());
  }

  /** A failure of a handler that surely changed nothing. */
  public static CallFailure refused(RunbookError code, Text message) {
    return new CallFailure(
        code,
        message,
        false,
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        true);
  }

  /** The same failure, once it is known that the attempt changed nothing. */
  public CallFailure withoutEffect() {
    return new CallFailure(
        code,
        message,
        neverStarted,
        lost,
        delay,
        hint,
        reset,
        standstill.map(by -> new Standstill(by.kind(), by.revision(), false, by.frozen())),
        true);
  }

  public CallFailure withHint(Optional<SortedMap<String, Object>> other) {
    return new CallFailure(
        code, message, neverStarted, lost, delay, other, reset, standstill, untouched);
  }

  public Text withCode() {
    return Text.join(" ", code.id(), message);
  }

  /** Whether the attempt's outcome is unknown. */
  public boolean unknown() {
    return !neverStarted && (lost || !code.category().definite());
  }
}
