package dev.tasuki.starter.text;

import dev.tasuki.message.ShortText;

/** Text of a bounded length. */
public final class Bounded {
  private Bounded() {}

  /**
   * The text on one line: control, format and separator characters become spaces.
   *
   * @param characters that are kept at most; a text that was longer ends in an ellipsis
   */
  public static String line(String text, int characters) {
    StringBuilder line = new StringBuilder();
    text.codePoints()
        .limit(characters + 1L)
        .forEach(point -> line.appendCodePoint(plain(point) ? point : ' '));
    return ShortText.of(line.toString().strip(), characters);
  }

  private static boolean plain(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          false;
      default -> true;
    };
  }
}
