package dev.tasuki.slack.blockkit;

import dev.tasuki.values.message.ShortText;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;

/**
 * Escapes text for Slack, so that it cannot mention, link, format, or hide what follows.
 *
 * <p>Slack has no escape for the characters of bold, italic, strikethrough and code. In data, they
 * are replaced by Unicode noncharacters; {@link Block} decides how to send them, and {@link #shown}
 * restores them.
 */
public final class SlackText {
  private static final String MORE = "…";
  private static final String FORMATTING = "*_~`";
  private static final char STANDS_FOR = '\uFDD0';
  private static final Pattern TIME =
      Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}(?::[0-9]{2}(?:\\.[0-9]+)?)?Z");

  private SlackText() {}

  /** Data in one line: escaped, without control and direction characters, at most {@code max}. */
  public static String line(String data, int max) {
    return escaped(data, max, false);
  }

  /** What Tasuki itself says, in one line; its times are shown in the reader's own time zone. */
  public static String said(String text, int max) {
    return TIME.matcher(line(text, max)).replaceAll(time -> date(time.group()));
  }

  /** Safe text with its times in the reader's own zone, unless that makes it longer than this. */
  public static String dated(String safe, int most) {
    String dated = TIME.matcher(safe).replaceAll(time -> date(time.group()));
    return dated.length() <= most ? dated : safe;
  }

  private static String date(String time) {
    try {
      return date(OffsetDateTime.parse(time).toInstant());
    } catch (DateTimeParseException e) {
      return time;
    }
  }

  /** Data over several lines. */
  public static String lines(String data, int max) {
    return escaped(data, max, true);
  }

  /** Data between backticks. */
  public static String code(String data, int max) {
    return "`" + shown(line(data.replace('`', '\''), max - 2)) + "`";
  }

  /** A link whose address is our own; the address holds neither {@code |} nor {@code >}. */
  public static String link(String address, String text) {
    return "<" + address + "|" + text + ">";
  }

  /** Whether data in the text has characters by which Slack would format it. */
  public static boolean formatting(String text) {
    return text.chars().anyMatch(c -> c >= STANDS_FOR && c < STANDS_FOR + FORMATTING.length());
  }

  /** The text with the characters of data as they were. */
  public static String shown(String text) {
    String shown = text;
    for (int i = 0; i < FORMATTING.length(); i++) {
      shown = shown.replace((char) (STANDS_FOR + i), FORMATTING.charAt(i));
    }
    return shown;
  }

  /** Plain text, which Slack shows as it is: nothing to escape. */
  public static String plain(String data, int max) {
    StringBuilder text = new StringBuilder();
    data.codePoints().map(c -> visible(c, false)).forEach(text::appendCodePoint);
    return ShortText.of(text.toString(), max);
  }

  /** An instant that every reader sees in the own time zone. */
  public static String date(Instant instant) {
    return "<!date^"
        + instant.getEpochSecond()
        + "^{date_short_pretty} {time}|"
        + instant.toString()
        + ">";
  }

  private static String escaped(String data, int max, boolean breaks) {
    StringBuilder text = new StringBuilder();
    int[] points = data.codePoints().toArray();
    for (int i = 0; i < points.length; i++) {
      String next = escapedPoint(visible(points[i], breaks));
      int reserve = i == points.length - 1 ? 0 : MORE.length();
      if (text.length() + next.length() + reserve > max) {
        return text.append(MORE).toString();
      }
      text.append(next);
    }
    return text.toString();
  }

  private static String escapedPoint(int point) {
    return switch (point) {
      case '&' -> "&amp;";
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      default -> {
        int at = FORMATTING.indexOf(point);
        yield Character.toString(at < 0 ? point : STANDS_FOR + at);
      }
    };
  }

  /** Characters that change how others are shown could make one target look like another. */
  private static int visible(int point, boolean breaks) {
    if (breaks && point == '\n') {
      return point;
    }
    int type = Character.getType(point);
    boolean hidden =
        Character.isISOControl(point)
            || type == Character.FORMAT
            || type == Character.LINE_SEPARATOR
            || type == Character.PARAGRAPH_SEPARATOR
            || type == Character.SURROGATE
            || (point >= STANDS_FOR && point < STANDS_FOR + FORMATTING.length());
    return hidden ? ' ' : point;
  }
}
