package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.SwitchedOff;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates all failures that are reported to Temporal. The type is the error code, and the details
 * are {@link FailureDetails}. Stack traces and causes are omitted, because users see the history.
 *
 * <p>Temporal may retry only transient failures of calls that change nothing.
 */
public final class FailureMapper {
  private static final Logger LOG = LoggerFactory.getLogger(FailureMapper.class);
  private static final int MESSAGE_LENGTH = 1_000;

  private final List<FailureReader> readers;

  public FailureMapper(List<FailureReader> readers) {
    this.readers = Stream.concat(readers.stream(), Stream.of(new NetworkFailures())).toList();
  }

  /**
   * How far an activity had come when it failed.
   *
   * @param activity its name
   * @param changes whether it may change something: then Temporal does not repeat it
   * @param sent whether it may have sent a change already: then an unanswered request is an unknown
   *     outcome
   * @param auditIds of the change requests that it sent
   * @param noted as {@link FailureDetails#noted}
   * @param untouched as {@link FailureDetails#untouched}
   */
  public record Progress(
      String activity,
      boolean changes,
      boolean sent,
      List<String> auditIds,
      SortedMap<String, Object> noted,
      boolean untouched) {
    public Progress {
      auditIds = List.copyOf(auditIds);
      noted = Collections.unmodifiableSortedMap(new TreeMap<>(noted));
    }

    /** Creates the progress of an attempt without audit log references or progress details. */
    public Progress(String activity, boolean changes, boolean sent) {
      this(activity, changes, sent, List.of(), Collections.emptySortedMap(), !sent);
    }
  }

  public ApplicationFailure map(Exception thrown, Progress progress) {
    FailureDetails known = details(thrown, progress);
    RunbookError error = RunbookError.byId(known.code()).orElse(RunbookError.INTERNAL_ERROR);
    boolean untouched = progress.untouched() && error.category().definite();
    SortedMap<String, Object> noted =
        thrown instanceof BindingChanged changed ? changed.noted() : progress.noted();
    FailureDetails details = known.after(progress.auditIds(), noted, untouched);
    return built(details, progress.changes() || !error.category().passing());
  }

  private static ApplicationFailure built(FailureDetails details, boolean nonRetryable) {
    ApplicationFailure.Builder failure =
        ApplicationFailure.newBuilder()
            .setType(details.code())
            .setMessage(details.messageText().english())
            .setDetails(details)
            .setNonRetryable(nonRetryable);
    details.retryAfter().ifPresent(failure::setNextRetryDelay);
    ApplicationFailure built = failure.build();
    built.setStackTrace(new StackTraceElement[0]);
    return built;
  }

  /**
   * Creates the failure for a handler that did not act because the run was reset.
   *
   * @param reset as {@link FailureDetails#reset}
   */
  public static ApplicationFailure reset(String reset, Text message) {
    return built(
        new FailureDetails(
            RunbookError.RUN_RESET.id(),
            plain(message),
            Optional.empty(),
            Optional.of(reset),
            Optional.empty()),
        true);
  }

  private FailureDetails details(Exception thrown, Progress progress) {
    if (thrown instanceof SwitchedOff off) {
      return new FailureDetails(
          off.error().id(),
          plain(off.text()),
          Optional.empty(),
          Optional.empty(),
          Optional.of(off.standstill(progress.sent())));
    }
    if (thrown instanceof BindingChanged changed) {
      return details(RunbookError.APPROVAL_STALE, changed.text(), Optional.empty());
    }
    if (thrown instanceof RunbookException known) {
      return details(afterSending(known.error(), progress), known.text(), Optional.empty());
    }
    Optional<TargetFailure> read =
        readers.stream().flatMap(reader -> reader.read(thrown).stream()).findFirst();
    if (read.isEmpty()) {
      LOG.error("{} failed by a mistake of Tasuki itself", progress.activity(), thrown);
      return details(
          afterSending(RunbookError.INTERNAL_ERROR, progress),
          Text.of(
              "activity.internal-error", progress.activity(), thrown.getClass().getSimpleName()),
          Optional.empty());
    }
    return switch (read.get()) {
      case TargetFailure.Refused refused ->
          details(refused.code(), refused.text(), refused.retryAfter());
      case TargetFailure.Unsent unsent ->
          details(RunbookError.TARGET_UNSENT, unsent.text(), Optional.empty());
      case TargetFailure.Unanswered unanswered ->
          details(
              progress.sent() ? RunbookError.OUTCOME_UNKNOWN : RunbookError.TARGET_TRANSIENT,
              unanswered.text(),
              Optional.empty());
    };
  }

  /** An internal error after a request was sent does not show whether the change happened. */
  private static RunbookError afterSending(RunbookError error, Progress progress) {
    return error == RunbookError.INTERNAL_ERROR && progress.changes() && progress.sent()
        ? RunbookError.OUTCOME_UNKNOWN
        : error;
  }

  private static FailureDetails details(
      RunbookError error, Text message, Optional<Duration> retryAfter) {
    return new FailureDetails(
        error.id(), plain(message), retryAfter, Optional.empty(), Optional.empty());
  }

  /** Limits a message to one short line, because text from a target is untrusted. */
  private static Text plain(Text message) {
    return message.oneLine().cut(MESSAGE_LENGTH);
  }
}
