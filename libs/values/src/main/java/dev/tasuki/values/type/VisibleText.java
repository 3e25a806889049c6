package dev.tasuki.values.type;

import java.util.regex.Pattern;

/** Escapes invisible characters and unusual spaces, so that an error message can show them. */
public final class VisibleText {
  /** Also letters and marks that have no shape: fillers, variation selectors and blank Braille. */
  private static final Pattern INVISIBLE =
      Pattern.compile(
          "[\\p{C}\\p{Z}\\x{34F}\\x{115F}\\x{1160}\\x{17B4}\\x{17B5}\\x{180B}-\\x{180F}\\x{2800}"
              + "\\x{3164}\\x{FE00}-\\x{FE0F}\\x{FFA0}\\x{E0100}-\\x{E01EF}&&[^ \\t\\n]]");

  private VisibleText() {}

  /** Code with its lines and tabs, and every other invisible character as in {@code <U+202E>}. */
  public static String ofCode(String code) {
    return INVISIBLE
        .matcher(code)
        .replaceAll(found -> "<U+%04X>".formatted(found.group().codePointAt(0)));
  }

  /** The text with line ends, tabs and spaces of other kinds as YAML writes them in quotes. */
  public static String of(String text) {
    StringBuilder visible = new StringBuilder();
    text.codePoints()
        .forEach(point -> {
          switch (point) {
            case '\n' -> visible.append("\\n");
            case '\r' -> visible.append("\\r");
            case '\t' -> visible.append("\\t");
            case 0x00A0, 0x200B, 0x202F, 0xFEFF -> visible.append("\\u%04X".formatted(point));
            default -> visible.appendCodePoint(point);
          }
        });
    return visible.toString();
  }
}
