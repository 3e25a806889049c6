package dev.tasuki.problem;

import dev.tasuki.values.message.Text;

/**
 * An error with its code, where a method cannot return it. The message follows the style of all
 * messages and holds no secret.
 */
public final class RunbookException extends RuntimeException {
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

  public RunbookException(RunbookError error, String message) {
    this(error, Text.unkeyed(String.valueOf(message)));
  }

  public RunbookException(RunbookError error, String message, Throwable cause) {
    this(error, message);
    initCause(cause);
  }

  /** The message, for any language. */
  public Text text() {
    return text;
  }

  public RunbookError error() {
    return error;
  }
}
