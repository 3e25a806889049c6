package dev.tasuki.runs.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Breaks lines that are wider than a terminal. A command is continued with a backslash, so that it
 * can be pasted. A URL stays whole on a line of its own, so that it can be clicked.
 */
public final class WrappedText {
  private static final int NARROWEST = 20;
  private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");

  /** Two blanks end an indent, or a column of a table. */
  private static final Pattern GAP = Pattern.compile(" {2,}");

  private static final String JAPANESE = "\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}";

  /** A word, or a Japanese character with the marks that may not begin or end a line. */
  private static final Pattern PIECE =
      Pattern.compile(
          (" +|[「（『(\\[]*(?:[\\p{IsKatakana}ー]+|[%1$s]|(?:(?![(\\[][%1$s])[^ %1$s「（『、。」）』？！])++)"
                  + "[、。」）』？！ー,.:;)\\]?]*|.")
              .formatted(JAPANESE));

  private static final Pattern CHARACTER = Pattern.compile(COLOUR.pattern() + "|\\X");

  private final List<String> lines = new ArrayList<>();
  private final String indent;
  private final int columns;
  private StringBuilder line = new StringBuilder();

  private WrappedText(String indent, int columns) {
    this.indent = indent;
    this.columns = columns;
  }

  /** The text, with no line wider than so many columns. Colours take none, Japanese takes two. */
  public static String of(String text, int columns) {
    int most = Math.max(NARROWEST, columns);
    return Pattern.compile("(?<=\n)")
        .splitAsStream(text)
        .map(line ->
            width(line.stripTrailing()) <= most
                ? line
                : broken(line.stripTrailing(), most) + (line.endsWith("\n") ? "\n" : ""))
        .collect(Collectors.joining());
  }

  /** The beginning of a line that fits into so many columns, with dots if more follows. */
  public static String cut(String line, int columns) {
    if (width(line) <= columns) {
      return line;
    }
    StringBuilder kept = new StringBuilder();
    int left = columns - 1;
    Matcher character = CHARACTER.matcher(line);
    while (character.find() && width(character.group()) <= left) {
      left -= width(character.group());
      kept.append(character.group());
    }
    return kept + "…" + (COLOUR.matcher(kept).find() ? "\u001b[0m" : "");
  }

  /** The columns that a line takes on a terminal. */
  public static int width(String line) {
    return TerminalText.width(plain(line));
  }

  private static String plain(String line) {
    return COLOUR.matcher(line).replaceAll("");
  }

  private static String broken(String line, int columns) {
    String indent = " ".repeat(hanging(plain(line), columns));
    return WrappedCommand.of(line, indent, columns)
        .orElseGet(() -> {
          WrappedText wrapped = new WrappedText(indent, columns);
          PIECE.matcher(line).results().forEach(piece -> wrapped.add(piece.group()));
          wrapped.lines.add(wrapped.line.toString());
          return String.join("\n", wrapped.lines);
        });
  }

  /**
   * The indent of continuation lines: that of the last column that starts in the left half, or else
   * slightly more than the line's own.
   */
  private static int hanging(String line, int columns) {
    int at = line.startsWith(" ") ? 2 : 0;
    Matcher gap = GAP.matcher(line);
    while (gap.find() && TerminalText.width(line.substring(0, gap.end())) < columns / 2) {
      at = TerminalText.width(line.substring(0, gap.end())) + (gap.start() == 0 ? 2 : 0);
    }
    return at;
  }

  private void add(String piece) {
    if (piece.isBlank()) {
      line.append(piece);
    } else if (piece.contains("://") || indent.length() + width(piece) <= columns) {
      place(piece);
    } else {
      CHARACTER.matcher(piece).results().forEach(character -> place(character.group()));
    }
  }

  private void place(String piece) {
    if (width(line + piece) > columns) {
      if (!plain(line.toString()).isBlank()) {
        lines.add(line.toString().stripTrailing());
      }
      line = new StringBuilder(indent.length() + width(piece) <= columns ? indent : "");
    }
    line.append(piece);
  }
}
