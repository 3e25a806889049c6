package dev.tasuki.activities.dispatch;

import dev.tasuki.activity.Attempt;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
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

  /**
   * For answers of an activity.
   *
   * @param converter that the SDK will write the answer with; it remembers what it has stored
   */
  AnswerOffload(Consumer<Object> converter) {
    this.converter = converter;
  }

  /**
   * The answer, which can travel now.
   *
   * @throws RunbookException as the converter throws it
   */
  <T> T ready(T answer) {
    converter.accept(answer);
    return answer;
  }

  /**
   * The answer of an attempt that may have changed something. It is not to be repeated, so this
   * waits for the store, with the attempt's heartbeats, for up to 20 seconds.
   *
   * @throws RunbookException {@code OUTCOME_UNKNOWN} when it still cannot travel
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
