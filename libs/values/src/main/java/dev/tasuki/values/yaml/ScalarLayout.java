package dev.tasuki.values.yaml;

import dev.tasuki.values.problem.Place;
import java.util.Optional;

/**
 * Where the characters of a scalar's text stand in its file: quotes, escapes, indentation and
 * folded lines lie between them.
 */
public final class ScalarLayout {
  private final String content;
  private final int from;
  private final int to;

  /** The text that the file has, if the scalar has been rewritten since. */
  private final Optional<String> written;

  /**
   * A layout. Thousands of files are held at once: it keeps no copy of what the file holds.
   *
   * @param content of the file
   * @param from where the scalar as it is written begins in it, in {@code char}s
   * @param to where it ends
   */
  ScalarLayout(String content, int from, int to) {
    this(content, from, to, Optional.empty());
  }

  private ScalarLayout(String content, int from, int to, Optional<String> written) {
    this.written = written;
    this.content = content;
    this.from = from;
    this.to = to;
  }

  ScalarLayout writtenAs(String text) {
    return new ScalarLayout(content, from, to, written.or(() -> Optional.of(text)));
  }

  /** The scalar as the file has it, with its quotes or the header of its block. */
  public String source() {
    return content.substring(from, to);
  }

  /** What follows the scalar in its last line. */
  public String restOfLine() {
    int end = content.indexOf('\n', to);
    return content.substring(to, end < 0 ? content.length() : end);
  }

  /**
   * Where a part of a scalar's text stands.
   *
   * @param whole the place of the scalar
   * @param begin in {@code char}s of the text
   */
  Place place(Place whole, String text, int begin, int length) {
    return written
        .map(original -> find(whole, original, inOriginal(original, text, begin), length))
        .orElseGet(() -> find(whole, text, begin, length));
  }

  /**
   * Maps an offset in the rewritten text to the original. An offset between the first and the last
   * change maps to the first change.
   */
  private static int inOriginal(String original, String text, int at) {
    if (original.endsWith(text.substring(Math.clamp(at, 0, text.length())))) {
      return original.length() - (text.length() - at);
    }
    int same = 0;
    while (same < at && original.regionMatches(same, text, same, 1)) {
      same++;
    }
    return same;
  }

  private Place find(Place whole, String text, int begin, int length) {
    int[] source = content.substring(from, to).codePoints().toArray();
    int wanted = text.codePointCount(0, Math.clamp(begin, 0, text.length()));
    int at = sourceIndex(source, text, wanted);
    int line = whole.line();
    int column = whole.column();
    for (int i = 0; i < at && i < source.length; i++) {
      if (source[i] == '\n') {
        line++;
        column = 1;
      } else {
        column++;
      }
    }
    return new Place(whole.file(), line, column, Math.max(1, length));
  }

  private static int sourceIndex(int[] source, String text, int wanted) {
    int[] characters = text.codePoints().toArray();
    int at = begin(source);
    for (int i = 0; i < characters.length; i++) {
      at = skipTo(source, at, characters[i]);
      if (i == wanted || at >= source.length) {
        return at;
      }
      at++;
    }
    return at;
  }

  /** Behind an opening quote, or on the line below the header of a block. */
  private static int begin(int[] source) {
    if (source.length == 0) {
      return 0;
    }
    if (source[0] == '"' || source[0] == '\'') {
      return 1;
    }
    if (source[0] == '|' || source[0] == '>') {
      int at = 0;
      while (at < source.length && source[at] != '\n') {
        at++;
      }
      return at + 1;
    }
    return 0;
  }

  /** The next place at or behind {@code at} that can stand for the character. */
  private static int skipTo(int[] source, int at, int character) {
    int i = at;
    while (i < source.length && source[i] != character) {
      boolean fold = source[i] == '\n' && character == ' ';
      boolean escape = source[i] == '\\' && !Character.isLetterOrDigit(character);
      if (fold || escape) {
        return i;
      }
      i++;
    }
    return i;
  }

  /** Layouts never make two scalars differ. */
  @Override
  public boolean equals(Object other) {
    return other instanceof ScalarLayout;
  }

  @Override
  public int hashCode() {
    return 0;
  }

  @Override
  public String toString() {
    return "layout";
  }
}
