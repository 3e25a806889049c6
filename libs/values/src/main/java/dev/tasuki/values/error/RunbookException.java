package dev.tasuki.values.error;

import dev.tasuki.values.message.Text;

/**
 * An error with its code, where a method cannot return it. The message follows the style of all
 * messages and holds no secret.
 */
public final class RunbookException extends RuntimeException implements Explained {
  private static final long serialVersionUID = 1L;

  private final RunbookError error;
  private final transient Text text;

  public RunbookException(RunbookError error, Text text) {
    super(text.english());
    this.error = error;
    this.text = text;
  }

  public RunbookException(RunbookError error, Text text, Throwable cause) {
    this(error, text);
    initCause(cause);
  }

  /** For a team's own actions. Tasuki itself passes a {@link Text}. */
  public RunbookException(RunbookError error, String message) {
    this(error, Text.literal(String.valueOf(message)));
  }

  public RunbookException(RunbookError error, String message, Throwable cause) {
    this(error, message);
    initCause(cause);
  }

  @Override
  public Text text() {
    return text;
  }

  public RunbookError error() {
    return error;
  }
}
