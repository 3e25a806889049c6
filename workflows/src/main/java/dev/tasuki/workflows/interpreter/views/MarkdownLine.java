package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.workflows.interpreter.context.Run;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;

/**
 * Builds lines of Markdown for the Temporal Web UI. Its renderer allows raw HTML, links bare URLs,
 * converts quotes and dashes, and draws nested lists on one line. So list items are indented with
 * special spaces, and untrusted text is escaped wherever the renderer would alter it.
 */
final class MarkdownLine {
  /**
   * The characters to escape. Add only those that the renderer unescapes; before any other, it
   * shows the backslash.
   */
  private static final String MARKUP = "\\`*_{}[]()<>#|&~^$:!";

  private static final DateTimeFormatter MINUTES =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm z", Locale.ENGLISH);

  private MarkdownLine() {}

  /** Escapes untrusted text, so that it stays on one line and cannot become a link or markup. */
  static String escape(String text) {
    StringBuilder escaped = new StringBuilder(text.length() + 8);
    boolean onlyDigits = true;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean begins =
          switch (c) {
            case '-' -> i == 0 || text.charAt(i - 1) == '-' || text.startsWith("-", i + 1);
            case '+' -> i == 0;
            case '.' -> onlyDigits;
            default -> MARKUP.indexOf(c) >= 0;
          };
      if (begins) {
        escaped.append('\\');
      }
      escaped.append(Character.isISOControl(c) ? ' ' : c);
      onlyDigits &= c >= '0' && c <= '9';
    }
    return escaped.toString();
  }

  static String escape(List<String> texts) {
    return escape(String.join(", ", texts));
  }

  /** Formats inline code. Backticks and newlines are replaced, so the text cannot break out. */
  static String code(String text) {
    return "`" + text.replace('`', '\'').replace('\n', ' ') + "`";
  }

  /** Returns the prefix of a list item at this depth. */
  static String item(int depth) {
    return "- " + "\u2003".repeat(Math.max(0, depth));
  }

  static String moment(Instant at, ZoneId zone) {
    return MINUTES.format(LocalTimes.at(at, zone));
  }

  /** Formats {@code name=value} pairs. The length limit applies before escaping. */
  static String values(SortedMap<String, Object> values, int characters) {
    List<String> written =
        values.entrySet().stream().map(e -> e.getKey() + "=" + e.getValue()).toList();
    return escape(Run.cut(String.join(", ", written), characters));
  }

  static String mark(StepState state) {
    return switch (state) {
      case DONE -> "✓";
      case FAILED, TIMED_OUT, DENIED -> "✗";
      case UNKNOWN, HELD -> "‼";
      case WAITING -> "?";
      case RUNNING -> "▶";
      case PENDING -> "○";
      case SKIPPED, NOT_RUN -> "–";
    };
  }
}
