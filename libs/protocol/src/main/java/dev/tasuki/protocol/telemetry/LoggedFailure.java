package dev.tasuki.protocol.telemetry;

import dev.tasuki.values.error.ErrorCategory;
import dev.tasuki.values.error.Explained;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.problem.CauseText;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * An exception on its way into the log. This module does not depend on Temporal or gRPC, so their
 * types are known by name.
 *
 * @param causes the exception first, its deepest cause last
 */
record LoggedFailure(List<Throwable> causes) {
  private static final int DEEPEST = 12;
  private static final int LONGEST = 1_000;

  /** The type is an error code or the outcome of a run; that of a mistake is a class name. */
  private static final Pattern CODED =
      Pattern.compile("(?s)message='(.*)', type='(TSK\\d+|[a-z-]+)', nonRetryable=.*");

  /** A task whose answer comes after its timeout is {@code NOT_FOUND}. */
  private static final Pattern BUSY_OR_AWAY =
      Pattern.compile(
          "UNAVAILABLE|DEADLINE_EXCEEDED|RESOURCE_EXHAUSTED|CANCELLED|ABORTED|NOT_FOUND");

  private static final Pattern STATE_OF_CHANNEL = Pattern.compile(" Name resolution delay .*");

  /**
   * A starved workflow task counts as a deadlock, and locks its next attempt out. Its trace is in
   * the run's history.
   */
  private static final Set<String> LATE_OR_STOPPED =
      Set.of(
          "io.temporal.failure.TimeoutFailure",
          "io.temporal.failure.CanceledFailure",
          "io.temporal.client.ActivityCanceledException",
          "io.temporal.client.ActivityNotExistsException",
          "io.temporal.client.ActivityWorkerShutdownException",
          "io.temporal.internal.sync.PotentialDeadlockException",
          "io.temporal.internal.worker.UnableToAcquireLockException");

  static LoggedFailure of(Throwable thrown) {
    return new LoggedFailure(
        Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(DEEPEST).toList());
  }

  /** Whether it is known to happen in a healthy Tasuki, so that its trace would tell nothing. */
  boolean isExpected() {
    return causes.stream().noneMatch(LoggedFailure::isMistake)
        && causes.stream().anyMatch(LoggedFailure::isKnown);
  }

  /** In one line: what failed, and its deepest cause if that adds something. */
  String summary() {
    String outer =
        words(causes.stream().filter(LoggedFailure::isKnown).findFirst().orElse(causes.getFirst()));
    String inner = words(causes.getLast());
    return outer.contains(inner) ? outer : outer + ": " + inner;
  }

  /** Where it was thrown, which tells two mistakes with the same message apart. */
  String origin() {
    return Stream.of(causes.getLast().getStackTrace())
        .limit(5)
        .map(String::valueOf)
        .collect(Collectors.joining());
  }

  private static boolean isMistake(Throwable cause) {
    return switch (cause) {
      case RunbookException ours -> ours.error().category() == ErrorCategory.INTERNAL;
      case NullPointerException _,
          ClassCastException _,
          IndexOutOfBoundsException _,
          LinkageError _ ->
          true;
      default -> false;
    };
  }

  private static boolean isKnown(Throwable cause) {
    String type = cause.getClass().getName();
    String message = String.valueOf(cause.getMessage());
    return switch (cause) {
      case Explained _,
          SocketException _,
          UnknownHostException _,
          SSLException _,
          ClosedChannelException _,
          InterruptedException _ ->
          true;
      default ->
          CauseText.isTimeout(cause)
              || LATE_OR_STOPPED.contains(type)
              || (type.startsWith("io.grpc.") && BUSY_OR_AWAY.matcher(message).lookingAt())
              || (type.startsWith("io.temporal.") && CODED.matcher(message).matches());
    };
  }

  private static String words(Throwable cause) {
    String message = Objects.toString(cause.getMessage(), "");
    Matcher coded = CODED.matcher(message);
    if (coded.matches()) {
      return coded.group(2) + " " + firstLine(coded.group(1));
    }
    if (cause instanceof RunbookException ours) {
      return ours.error().id() + " " + firstLine(message);
    }
    if (cause.getClass().getName().startsWith("io.grpc.")) {
      return firstLine(STATE_OF_CHANNEL.matcher(message).replaceFirst(""));
    }
    return message.isBlank() ? cause.getClass().getSimpleName() : firstLine(message);
  }

  private static String firstLine(String text) {
    return ShortText.of(text.strip().lines().findFirst().orElse(""), LONGEST);
  }
}
