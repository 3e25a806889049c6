package dev.tasuki.runs.payload;

import dev.tasuki.values.problem.CauseText;
import java.io.IOException;

/** A store could not do what it was asked. */
public final class PayloadStoreException extends Exception {
  private static final long serialVersionUID = 1L;

  /**
   * Why.
   *
   * @param message for users: no content of any payload
   */
  public PayloadStoreException(String message) {
    super(message);
  }

  /** With the operating system's reason, and without the name of any payload. */
  public PayloadStoreException(IOException cause) {
    super(CauseText.ofFile(cause), cause);
  }
}
