package dev.tasuki.starter.text;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;

/** How large a request may be that is no group of alerts. */
public final class BodyLimit {
  private static final int BYTES = 1024 * 1024;

  private BodyLimit() {}

  /**
   * The same bytes.
   *
   * @throws RunbookException {@code BODY_TOO_LARGE}
   */
  public static byte[] check(byte[] body) {
    checkSize(body.length);
    return body;
  }

  /** Throws {@code BODY_TOO_LARGE}. */
  public static void checkSize(int bytes) {
    if (bytes > BYTES) {
      throw new RunbookException(RunbookError.BODY_TOO_LARGE, Text.of("request.too-large"));
    }
  }
}
