package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.handler.InWorkflow;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import io.temporal.common.converter.DataConverterException;
import io.temporal.common.converter.Values;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.failure.CanceledFailure;
import io.temporal.failure.TimeoutFailure;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads what Temporal tells of a failed activity. */
public final class Failures {
  private Failures() {}

  public static CallFailure of(RuntimeException thrown) {
    if (thrown instanceof DataConverterException) {
      return new CallFailure(
          RunbookError.OUTCOME_UNKNOWN,
          Text.of("activity.invalid-answer"),
          false,
          true,
          Optional.empty(),
          Optional.empty());
    }
    if (!(thrown instanceof ActivityFailure failure)) {
      // Cancelled before the server heard of it.
      return new CallFailure(
          RunbookError.CANCELLED,
          Text.of("activity.cancelled-early"),
          true,
          false,
          Optional.empty(),
          Optional.empty());
    }
    boolean neverStarted = failure.getStartedEventId() == 0;
    return switch (failure.getCause()) {
      case ApplicationFailure reported ->
          new CallFailure(
              code(reported.getType()),
              InWorkflow.message(reported),
              false,
              false,
              Optional.ofNullable(reported.getNextRetryDelay()),
              noted(reported),
              details(reported).flatMap(FailureDetails::reset),
              details(reported).flatMap(FailureDetails::standstill),
              InWorkflow.said(reported).filter(FailureDetails::untouched).isPresent());
      case CanceledFailure _ ->
          new CallFailure(
              RunbookError.CANCELLED,
              Text.of(neverStarted ? "activity.stopped" : "activity.stopped-in-temporal"),
              neverStarted,
              !neverStarted,
              Optional.empty(),
              Optional.empty());
      // It has no proof, and the handler may still be at work.
      case DataConverterException unproven ->
          new CallFailure(
              RunbookError.OUTCOME_UNKNOWN,
              CauseText.message(unproven),
              false,
              true,
              Optional.empty(),
              Optional.empty());
      case TimeoutFailure timeout -> timedOut(timeout, neverStarted);
      case null, default ->
          new CallFailure(
              RunbookError.OUTCOME_UNKNOWN,
              Text.of("activity.unexplained"),
              neverStarted,
              !neverStarted,
              Optional.empty(),
              Optional.empty());
    };
  }

  /** Of one of the calls that have shared an activity. */
  static CallFailure reportedBy(FailureDetails details) {
    return new CallFailure(
        code(details.code()),
        details.messageText(),
        false,
        false,
        details.retryAfter(),
        Optional.of(details.noted()).filter(it -> !it.isEmpty()),
        details.reset(),
        details.standstill(),
        details.untouched());
  }

  /** Of a read that failed for good inside the activity of an earlier one. */
  static CallFailure of(FailureDetails reported) {
    return CallFailure.refused(code(reported.code()), reported.messageText());
  }

  private static CallFailure timedOut(TimeoutFailure timeout, boolean neverStarted) {
    // A read that Temporal repeated in vain tells by its cause what was wrong each time.
    if (timeout.getCause() instanceof ApplicationFailure last) {
      return new CallFailure(
          code(last.getType()),
          InWorkflow.message(last),
          false,
          true,
          Optional.empty(),
          hint(timeout.getLastHeartbeatDetails()));
    }
    return new CallFailure(
        neverStarted ? RunbookError.NO_WORKER : RunbookError.OUTCOME_UNKNOWN,
        neverStarted
            ? Text.of("activity.no-worker")
            : Text.of("run.no-answer-came", timeout.getTimeoutType()),
        neverStarted,
        !neverStarted,
        Optional.empty(),
        hint(timeout.getLastHeartbeatDetails()));
  }

  /** Decodes the details only for the errors that need them: reset, pause and freeze. */
  private static Optional<FailureDetails> details(ApplicationFailure reported) {
    RunbookError code = code(reported.getType());
    boolean wanted =
        code == RunbookError.RUN_RESET
            || code == RunbookError.PAUSED
            || code == RunbookError.FROZEN;
    return wanted
        ? Optional.of(reported.getDetails().get(0, FailureDetails.class))
        : Optional.empty();
  }

  /** The progress that a handler included when it reported its own request as lost. */
  private static Optional<SortedMap<String, Object>> noted(ApplicationFailure reported) {
    return InWorkflow.said(reported).map(FailureDetails::noted).filter(noted -> !noted.isEmpty());
  }

  private static Optional<SortedMap<String, Object>> hint(Values details) {
    try {
      Object hint = details.getSize() == 0 ? "" : details.get(0, Object.class);
      if (!(hint instanceof Map<?, ?> entries)) {
        return Optional.empty();
      }
      SortedMap<String, Object> sorted = new TreeMap<>();
      entries.forEach((key, value) -> sorted.put(String.valueOf(key), value));
      return Optional.of(sorted);
    } catch (DataConverterException e) {
      // A hint is never proof; one that cannot be read is none.
      return Optional.empty();
    }
  }

  private static RunbookError code(String type) {
    return Arrays.stream(RunbookError.values())
        .filter(error -> error.id().equals(type))
        .findFirst()
        .orElse(RunbookError.INTERNAL_ERROR);
  }
}
