package dev.tasuki.runs.signed;

import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.util.Objects;

/**
 * What became of a decision or command that was not refused.
 *
 * @param counted false when the same click had been counted before. Also true for a decision that
 *     waits for a worker, which may still refuse it; the message says so
 * @param message for the person
 */
public record Answer(boolean counted, String message, @Beside Text messageText) {
  public Answer {
    messageText = Text.beside(Objects.requireNonNullElse(message, ""), messageText);
  }

  public Answer(boolean counted, Text message) {
    this(counted, message.english(), message);
  }
}
