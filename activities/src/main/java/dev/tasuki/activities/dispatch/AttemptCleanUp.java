package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.DetachedHandler;
import dev.tasuki.activities.handler.SwitchedOff;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls a {@link CleaningHandler}, when its own attempt fails or when the run asks for it. */
record AttemptCleanUp<I extends Record>(
    ActionHandler<I, ?> handler, I input, TemporalAttempt attempt) {
  private static final Logger LOG = LoggerFactory.getLogger(AttemptCleanUp.class);

  void forRun() {
    Mode mode = attempt.call().mode();
    // A run tracks what changes and reservations leave open, but not what reads do.
    if (changes() ? mode != Mode.EXECUTE : !(handler instanceof DetachedHandler)) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          Text.of("call.read-only", handler.contract().name(), mode.word()));
    }
    cleanUp();
  }

  /** Cleans up after a failure, and returns the failure to report. The run cleans up the rest. */
  RuntimeException after(RuntimeException failure) {
    Optional<LeftOpen> open = LeftOpen.in(attempt.lastProgress()).filter(this::isDue);
    if (open.isEmpty()) {
      return failure;
    }
    try {
      attempt.despiteItsEnd(this::cleanUp);
    } catch (RuntimeException e) {
      if (changes() && open.get().kind() == LeftOpen.Kind.WORK) {
        return new RunbookException(
            RunbookError.OUTCOME_UNKNOWN,
            Text.of("left-open.because", open.get().warning(), CauseText.message(e)),
            e);
      }
      LOG.warn("{} The cleanup failed: {}", open.get().warning(), CauseText.message(e));
      return failure;
    }
    // After any other failure, an unanswered request may still take effect.
    if (failure instanceof SwitchedOff
        || (failure instanceof RunbookException known && known.error().category().definite())) {
      attempt.progress(LeftOpen.removeFrom(attempt.lastProgress()));
    }
    return failure;
  }

  /** A retried read starts from scratch, but a retried change takes over the earlier work. */
  private boolean isDue(LeftOpen open) {
    if (!changes()) {
      return true;
    }
    return switch (open.kind()) {
      case ACCESS -> LeftOpen.in(attempt.fenced()).equals(Optional.of(open));
      case AWAITED -> false;
      case WORK, RESOURCE ->
          attempt.cancelled() && (attempt.sent() || attempt.call().hint().isPresent());
    };
  }

  private boolean changes() {
    return handler.contract().facts(attempt.call().input()).risk().changes();
  }

  @SuppressWarnings("unchecked") // A handler has one type of input.
  private void cleanUp() {
    if (!(handler instanceof CleaningHandler)) {
      throw new IllegalStateException(handler.contract().name() + " has no cleanup");
    }
    ((CleaningHandler<I>) handler).cleanUp(input, attempt);
  }
}
