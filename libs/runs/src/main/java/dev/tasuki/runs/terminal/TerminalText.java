package dev.tasuki.runs.terminal;

/** Outside text made fit for a terminal: one line, no control sequences, bounded. */
public final class TerminalText {
  private static final int LONGEST = 500;

  private TerminalText() {}

  /**
   * The text on one line: line ends and tabs become blanks, other control and direction-changing
   * characters become {@code U+FFFD}, and beyond 500 characters it is cut.
   */
  public static String line(String text) {
    return line(text, LONGEST);
  }

  /** The same, cut beyond so many characters. */
  public static String line(String text, int longest) {
    StringBuilder clean = new StringBuilder();
    text.codePoints()
        .limit(longest)
        .forEach(point -> clean.appendCodePoint(isBlank(point) ? ' ' : shown(point)));
    if (text.codePointCount(0, text.length()) > longest) {
      clean.append('…');
    }
    return clean.toString().strip();
  }

  /** Whether {@link #line} leaves a character as it is. */
  public static boolean isShownAsItIs(int point) {
    return point == ' ' || (!isBlank(point) && shown(point) == point);
  }

  private static boolean isBlank(int point) {
    return point == '\n' || point == '\r' || point == '\t' || Character.isSpaceChar(point);
  }

  private static int shown(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.PRIVATE_USE,
          Character.UNASSIGNED ->
          '\uFFFD';
      default -> point;
    };
  }

  /** How many columns of a terminal the text takes; East Asian wide characters take two. */
  public static int width(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > '~') {
        return text.codePoints().map(TerminalText::width).sum();
      }
    }
    return text.length();
  }

  private static int width(int point) {
    int type = Character.getType(point);
    if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK) {
      return 0;
    }
    boolean wide =
        Character.isIdeographic(point)
            || (point >= 0x1100 && point <= 0x115F)
            || (point >= 0x3000 && point <= 0x33FF)
            || (point >= 0xAC00 && point <= 0xD7A3)
            || (point >= 0xFF01 && point <= 0xFF60)
            || (point >= 0xFFE0 && point <= 0xFFE6)
            || (Character.isBmpCodePoint(point) && Character.isEmojiPresentation(point))
            || (point >= 0x1F300 && point <= 0x1FAFF);
    return wide ? 2 : 1;
  }
}
