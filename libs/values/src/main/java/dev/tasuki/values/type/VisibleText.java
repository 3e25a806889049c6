package dev.tasuki.values.type;

/** Escapes invisible characters and unusual spaces, so that an error message can show them. */
public final class VisibleText {
  private VisibleText() {}

  /** The text with line ends, tabs and spaces of other kinds as YAML writes them in quotes. */
  public static String of(String text) {
    StringBuilder visible = new StringBuilder();
    text.codePoints()
        .forEach(
            point -> {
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
