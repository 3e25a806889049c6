package dev.tasuki.activities.kubernetes.view;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;

/** Keeps an answer's lists and texts small enough for a history. */
public final class AnswerLimits {
  private static final int ITEMS = 100;
  private static final int LIST_LENGTH = 16 * 1024;
  private static final int TEXT = 200;

  private AnswerLimits() {}

  /** The first of them, at most 100 and at most 16 KiB of JSON. */
  public static <T> List<T> some(List<T> all) {
    List<T> shown = new ArrayList<>();
    int length = 0;
    for (T item : all) {
      length += Json.write(item).length();
      if (shown.size() == ITEMS || length > LIST_LENGTH) {
        break;
      }
      shown.add(item);
    }
    return AlterationLog.incompleteIf(shown.size() < all.size(), shown);
  }

  /** At most 200 characters of it. */
  public static String text(String text) {
    return ShortText.of(text, TEXT);
  }

  public static Text text(Text text) {
    return text.cut(TEXT);
  }

  /**
   * Letters that only look like others, or move the text around them, are shown by their numbers;
   * of what is too long, length and checksum tell it from others.
   */
  public static String ascii(String text) {
    StringBuilder ascii = new StringBuilder();
    text.codePoints()
        .limit(TEXT)
        .forEach(point -> {
          if (point >= ' ' && point <= '~') {
            ascii.appendCodePoint(point);
          } else {
            ascii.append("\\u%04x".formatted(point));
          }
        });
    int length = text.codePointCount(0, text.length());
    return length <= TEXT
        ? ascii.toString()
        : ascii
            .append("… (%d characters, #%s)".formatted(length, ObjectDifferences.checksum(text, 8)))
            .toString();
  }

  /** The same between quotes, which it cannot leave. */
  public static String quoted(String text) {
    return '"' + ascii(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
  }

  /** Masks a message from a controller or program, and truncates it to 200 characters. */
  public static String message(String text) {
    return text(Masks.over(text));
  }
}
