package dev.tasuki.starter.text;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;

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

  /** The same in every language. */
  public static Text line(Text text, int characters) {
    return text.rewritten(Bounded::withSpaces).oneLine().cut(characters);
  }

  private static String withSpaces(String text) {
    StringBuilder line = new StringBuilder();
    text.codePoints().forEach(point -> line.appendCodePoint(plain(point) ? point : ' '));
    return line.toString();
  }

  /**
   * The same for what somebody typed and Tasuki keeps: it is refused rather than cut.
   *
   * @param field as the API names it
   * @throws RunbookException {@code USAGE_WRONG}
   */
  public static String whole(String field, String text, int characters) {
    if (text.length() > characters) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG,
          Text.of("request.field-too-long", field, text.length(), characters));
    }
    return line(text, characters);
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
