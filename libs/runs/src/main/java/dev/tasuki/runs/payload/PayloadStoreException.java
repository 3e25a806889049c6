package dev.tasuki.runs.payload;

import dev.tasuki.values.error.Explained;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;

/** A store could not do what it was asked. */
public final class PayloadStoreException extends Exception implements Explained {
  private static final long serialVersionUID = 1L;

  private final transient Text text;

  /**
   * A failure that the store itself has found.
   *
   * @param message for users: no content of any payload
   */
  public PayloadStoreException(Text message) {
    super(message.english());
    text = message;
  }

  /** With the operating system's reason, and without the name of any payload. */
  public PayloadStoreException(IOException cause) {
    this(CauseText.ofFile(cause));
    initCause(cause);
  }

  @Override
  public Text text() {
    return text;
  }
}
