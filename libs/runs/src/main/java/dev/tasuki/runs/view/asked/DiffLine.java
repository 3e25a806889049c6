package dev.tasuki.runs.view.asked;

import dev.tasuki.values.type.VisibleText;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** A line of a preview's text, with what its first sign says. That only decides its colour. */
public record DiffLine(Kind kind, String text) {
  private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");

  /** A plan has only {@code -/+} and {@code +/-} in its first column. */
  private static final Pattern OF_A_UNIFIED_DIFF = Pattern.compile("[-+](?!/[-+])");

  public enum Kind {
    REMOVED,
    ADDED,
    CHANGED,
    OTHER;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The lines of outside text, without its own colours and with invisible characters spelled out.
   */
  public static List<DiffLine> of(String text) {
    List<String> lines =
        COLOUR
            .matcher(text)
            .replaceAll("")
            .stripTrailing()
            .lines()
            .dropWhile(String::isBlank)
            .map(VisibleText::ofCode)
            .toList();
    // In a unified diff, an indented dash is an item of a list that stays.
    boolean unified = lines.stream().anyMatch(it -> OF_A_UNIFIED_DIFF.matcher(it).lookingAt());
    return lines.stream().map(it -> new DiffLine(kind(unified ? it : it.strip()), it)).toList();
  }

  private static Kind kind(String line) {
    if (line.startsWith("-") || line.startsWith("+/-")) {
      return Kind.REMOVED;
    }
    if (line.startsWith("+")) {
      return Kind.ADDED;
    }
    return line.startsWith("~") ? Kind.CHANGED : Kind.OTHER;
  }
}
