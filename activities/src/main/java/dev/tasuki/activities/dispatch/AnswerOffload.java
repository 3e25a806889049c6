package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Offloads a large result to the payload store while the activity can still handle a failure. If
 * the store failed after the activity returned, the SDK would report a completed change as failed.
 */
final class AnswerOffload {
  private static final int TRIES = 10;
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final Consumer<Object> converter;

  /** Takes the SDK's own converter, which remembers the payloads that it has stored. */
  AnswerOffload(Consumer<Object> converter) {
    this.converter = converter;
  }

  /** Encodes the result, which stores it if it is large. The converter's errors propagate. */
  <T> T ready(T answer) {
    converter.accept(answer);
    return answer;
  }

  /**
   * Like {@link #ready}, but waits up to 20 seconds for the store, because the change must not be
   * repeated. Heartbeats continue meanwhile.
   *
   * @throws RunbookException {@code OUTCOME_UNKNOWN} if the result still cannot be stored
   */
  <T> T readyAfterChange(T answer, Attempt attempt) {
    try {
      for (int i = 1; i < TRIES; i++) {
        try {
          return ready(answer);
        } catch (RunbookException e) {
          if (!e.error().category().passing()) {
            throw e;
          }
          attempt.pause(PAUSE);
        }
      }
      return ready(answer);
    } catch (RunbookException e) {
      throw new RunbookException(
          RunbookError.OUTCOME_UNKNOWN, Text.of("answer.unsent", e.text()), e);
    }
  }
}
