package dev.tasuki.runs.signed;

import dev.tasuki.values.json.Json;
import java.nio.charset.StandardCharsets;

/**
 * Keeps workflow ids within what Temporal can store. An id that fits stays as it is; the end of a
 * longer one is replaced by a digest of the whole, so different ids stay different.
 */
public final class WorkflowIds {
  /** Characters of the column in PostgreSQL and MySQL. SQLite does not enforce it. */
  public static final int LONGEST = 255;

  /** Temporal's own limit, whatever its database. */
  private static final int MOST_BYTES = 1_000;

  private static final int DIGITS = 24;

  private WorkflowIds() {}

  public static boolean fits(String id) {
    return fits(id, LONGEST);
  }

  private static boolean fits(String text, int characters) {
    return text.codePointCount(0, text.length()) <= characters
        && text.getBytes(StandardCharsets.UTF_8).length <= MOST_BYTES;
  }

  public static String fit(String id) {
    return fit(id, LONGEST);
  }

  /** The same for a part of an id, or for an id to which Temporal adds something. */
  public static String fit(String text, int characters) {
    return fits(text, characters)
        ? text
        : text.substring(0, text.offsetByCodePoints(0, characters - DIGITS - 1)) + digest(text);
  }

  /**
   * The id of a child run. Pauses and searches find a child by its parent's id, so the step is
   * shortened first, and far enough to leave room for the child's own children.
   */
  public static String ofChild(String parent, String step) {
    String whole = parent + ":" + step;
    return fits(whole) ? whole : fit(parent + ":" + digest(step));
  }

  private static String digest(String text) {
    return "~" + Json.digestOfText(text).substring("sha256:".length()).substring(0, DIGITS);
  }
}
