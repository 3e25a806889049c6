package dev.tasuki.starter.run;

import com.google.common.base.Throwables;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.errordetails.v1.NamespaceNotActiveFailure;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.failure.ApplicationFailure;
import io.temporal.serviceclient.StatusUtils;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Maps Temporal client exceptions to Tasuki errors. */
public final class TemporalFailures {
  private static final Pattern REFUSAL = Pattern.compile("(TSK[0-9]{3}): (.*)", Pattern.DOTALL);

  /** As a worker's failure names the journal or the payload store, also inside a stack trace. */
  private static final Pattern STORE =
      Pattern.compile(
          "(%s|%s): ([^\n]+)"
              .formatted(
                  RunbookError.JOURNAL_UNREACHABLE.id(), RunbookError.PAYLOAD_UNREACHABLE.id()));

  private static final String DEADLOCK = "[TMPRL1101]";
  private static final int LONGEST = 600;

  private TemporalFailures() {}

  /** A failure of a call that needs no worker. */
  public static RunbookException ofServer(RuntimeException failure, String run) {
    return ofCall(failure, run).orElseGet(() -> unanswered(failure));
  }

  private static RunbookException unanswered(RuntimeException failure) {
    boolean timedOut = status(failure).equals(Optional.of(Status.Code.DEADLINE_EXCEEDED));
    return new RunbookException(
        RunbookError.TEMPORAL_UNREACHABLE,
        Text.of(timedOut ? "temporal.call-timed-out" : "temporal.not-answering"),
        failure);
  }

  /** A failure of a call that a worker answers. */
  public static RunbookException ofWorker(RuntimeException failure, String run, Text unanswered) {
    if (starved(failure)) {
      return new RunbookException(RunbookError.NO_WORKER, unanswered, failure);
    }
    Optional<RunbookException> known = reported(failure).or(() -> ofCall(failure, run));
    return known.orElseGet(() ->
        status(failure).filter(code -> code == Status.Code.UNAVAILABLE).isPresent()
            ? ofServer(failure, run)
            : new RunbookException(RunbookError.NO_WORKER, unanswered, failure));
  }

  /** On a busy machine, Temporal takes a slow replay for a deadlock. A later call can succeed. */
  private static boolean starved(Throwable failure) {
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof StatusRuntimeException && message(at).contains(DEADLOCK)) {
        return true;
      }
    }
    return false;
  }

  /** What kept a worker from replaying or running a workflow, if it was a store or a key. */
  static Optional<RunbookException> reported(Throwable failure) {
    for (Throwable at = failure; at != null; at = at.getCause()) {
      Matcher matcher = STORE.matcher(message(at));
      if (matcher.find()) {
        Text why = text(matcher.group(2), at);
        return RunbookError.byId(matcher.group(1))
            .map(error -> new RunbookException(error, why, failure));
      }
    }
    return Optional.empty();
  }

  /** The deepest message of a failure that a history holds, as one bounded line. */
  static Text text(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null ? text(message(failure), failure) : text(cause);
  }

  /** A message, with the key that the failure or one of its causes carries. */
  private static Text text(String message, Throwable failure) {
    String line = Bounded.line(message, LONGEST);
    for (Throwable at = failure; at != null; at = at.getCause()) {
      Optional<Text> carried = carried(at);
      if (carried.isPresent()) {
        return carried.get().oneLine().cut(LONGEST).withEnglish(line);
      }
    }
    return Text.literal(line);
  }

  /**
   * The detail of a failure is its text, or a record that has one, such as the outcome of a run.
   */
  private static Optional<Text> carried(Throwable failure) {
    if (failure instanceof RunbookException ours) {
      return Optional.of(ours.text());
    }
    if (!(failure instanceof ApplicationFailure stored) || stored.getDetails().getSize() == 0) {
      return Optional.empty();
    }
    Object detail = stored.getDetails().get(Object.class);
    return Optional.ofNullable(
            detail instanceof Map<?, ?> fields ? fields.get("messageText") : detail)
        .map(form -> Json.convert(form, Text.class));
  }

  private static String message(Throwable failure) {
    return failure instanceof ApplicationFailure reported
        ? reported.getOriginalMessage()
        : String.valueOf(failure.getMessage());
  }

  /** What a validator or handler refused, in its own words. */
  static Optional<RunbookException> refusal(Throwable failure) {
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof ApplicationFailure refused) {
        return read(refused);
      }
    }
    return Optional.empty();
  }

  private static Optional<RunbookException> read(ApplicationFailure refused) {
    Matcher matcher = REFUSAL.matcher(refused.getOriginalMessage());
    if (!matcher.matches()) {
      return Optional.empty();
    }
    Text why = carried(refused).orElse(Text.EMPTY).withEnglish(matcher.group(2));
    return RunbookError.byId(matcher.group(1)).map(error -> new RunbookException(error, why));
  }

  private static Optional<RunbookException> ofCall(RuntimeException failure, String run) {
    // The payload store's failure comes as the cause of the client's.
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof RunbookException ours) {
        return Optional.of(ours);
      }
    }
    if (isNotActive(failure)) {
      return Optional.of(
          new RunbookException(
              RunbookError.TEMPORAL_UNREACHABLE, Text.of("failover.not-active"), failure));
    }
    Optional<Status.Code> code = status(failure);
    if (failure instanceof WorkflowNotFoundException
        || code.filter(c -> c == Status.Code.NOT_FOUND).isPresent()) {
      return Optional.of(unknownRun(run));
    }
    if ((code.isEmpty() && !outOfTime(failure))
        || code.filter(c -> c == Status.Code.INVALID_ARGUMENT).isPresent()
        || code.filter(c -> c == Status.Code.UNIMPLEMENTED).isPresent()) {
      return Optional.of(
          new RunbookException(
              RunbookError.INTERNAL_ERROR,
              Text.of("temporal.call-refused", Bounded.line(run, 200)),
              failure));
    }
    return Optional.empty();
  }

  private static boolean isNotActive(Throwable failure) {
    return Throwables.getCausalChain(failure).stream()
        .anyMatch(it ->
            it instanceof StatusRuntimeException status
                && StatusUtils.hasFailure(status, NamespaceNotActiveFailure.class));
  }

  public static RunbookException unknownRun(String run) {
    return new RunbookException(
        RunbookError.RUN_UNKNOWN, Text.of("run.unknown-id", Bounded.line(run, 200)));
  }

  /**
   * Whether the call timed out while the client was still fetching the server's capabilities. The
   * client reports that as a negative deadline.
   */
  private static boolean outOfTime(Throwable failure) {
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof IllegalArgumentException
          && String.valueOf(at.getMessage()).startsWith("invalid expiration")) {
        return true;
      }
    }
    return false;
  }

  public static Optional<Status.Code> status(Throwable failure) {
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof StatusRuntimeException status) {
        return Optional.of(status.getStatus().getCode());
      }
    }
    return Optional.empty();
  }
}
