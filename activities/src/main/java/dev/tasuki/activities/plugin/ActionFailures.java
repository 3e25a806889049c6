package dev.tasuki.activities.plugin;

import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.NoAwsAnswer;
import dev.tasuki.activities.handler.SwitchedOff;
import dev.tasuki.sdk.Failure;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ProxyRefusal;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns what an action's code throws into errors that hold no secret and no foreign exception. */
final class ActionFailures {
  private static final Logger LOG = LoggerFactory.getLogger(ActionFailures.class);
  private static final int MOST_CAUSES = 8;
  private static final int MOST_FRAMES = 12;

  private ActionFailures() {}

  static RunbookException broken(Text why) {
    return new RunbookException(RunbookError.OWN_ACTION_INVALID, why);
  }

  /** Returns the error for a call that has changed nothing. */
  static RuntimeException of(String action, Throwable thrown, CallMask mask) {
    return switch (thrown) {
      case SwitchedOff off -> off;
      case NoAwsAnswer none -> none;
      case AwsError aws ->
          new AwsError(
              aws.status(),
              aws.code(),
              mask.line(String.valueOf(aws.getMessage())),
              aws.requestId());
      case RunbookException own ->
          new RunbookException(own.error(), own.text().rewritten(mask::data));
      case Failure failure ->
          new RunbookException(
              code(failure.kind()),
              mask.text(String.valueOf(failure.getMessage()), String.valueOf(failure.messageJa())));
      default -> {
        Text why = Text.of("plugin-code.failed", action, describe(thrown, mask));
        LOG.warn(
            "{} at {}",
            why.english(),
            Stream.of(thrown.getStackTrace()).limit(MOST_FRAMES).toList());
        yield thrown instanceof Error
            ? broken(why)
            : new RunbookException(RunbookError.TARGET_TRANSIENT, why);
      }
    };
  }

  private static RunbookError code(Failure.Kind kind) {
    return switch (kind) {
      case INVALID -> RunbookError.TARGET_INVALID;
      case NOT_FOUND -> RunbookError.TARGET_NOT_FOUND;
      case DENIED -> RunbookError.TARGET_DENIED;
      case TIMED_OUT -> RunbookError.STEP_LATE;
    };
  }

  static Text describe(Throwable thrown, CallMask mask) {
    Optional<ProxyRefusal> refusal = ProxyRefusal.in(thrown);
    if (refusal.isPresent()) {
      return refusal.get().withAdvice();
    }
    List<Throwable> causes =
        Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES).toList();
    for (Throwable cause : causes) {

      if (cause instanceof UnsupportedClassVersionError) {
        return Text.of("plugin-code.too-new", Runtime.version().feature());
      }
      if (cause instanceof ClassNotFoundException) {
        return Text.of("plugin-code.no-class", mask.line(String.valueOf(cause.getMessage())));
      }
    }
    return Text.literal(
        mask.line(
            causes.stream()
                .filter(cause -> !(cause instanceof InvocationTargetException))
                .map(cause ->
                    cause.getClass().getSimpleName()
                        + (cause.getMessage() == null ? "" : ": " + cause.getMessage()))
                .distinct()
                .collect(Collectors.joining("; "))));
  }
}
