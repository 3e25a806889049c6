package dev.tasuki.workflows.interpreter.protocol;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/**
 * How a call failed.
 *
 * @param neverStarted no worker ever took it: it surely had no effect
 * @param lost it was taken, and no answer came in time
 * @param delay that the target asked for before the next attempt
 * @param hint what the attempt had noted, by its last heartbeat or its own word; never proof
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
  /** A failure that no reset and no switch has to do with. */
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

  public Text withCode() {
    return Text.join(" ", code.id(), message);
  }

  /** Whether nobody knows what the attempt did. */
  public boolean unknown() {
    return !neverStarted && (lost || !code.category().definite());
  }
}
