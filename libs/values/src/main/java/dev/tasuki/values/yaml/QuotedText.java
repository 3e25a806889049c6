package dev.tasuki.values.yaml;

import dev.tasuki.values.message.Text;
import java.util.Optional;

/** Finds a quote within quoted text that ends it too early. */
final class QuotedText {
  private QuotedText() {}

  /**
   * Where quoted text ends, or the end of the line.
   *
   * @param begin the place of the quote that begins it
   */
  static int end(String line, int begin) {
    char quote = line.charAt(begin);
    int at = begin + 1;
    while (at < line.length()) {
      char character = line.charAt(at);
      boolean twice = quote == '\'' && line.startsWith("''", at);
      if (twice || (quote == '"' && character == '\\')) {
        at += 2;
      } else if (character == quote) {
        return at;
      } else {
        at++;
      }
    }
    return line.length();
  }

  /**
   * A quote that ends its text too early.
   *
   * @param begin where the text begins, in {@code char}s
   * @param at where it ends
   */
  record Early(int begin, int at, char quote) {
    /** What to write instead. */
    Text correction() {
      return quote == '"' ? Text.of("quote.single.hint") : Text.of("quote.double.hint");
    }
  }

  /** The first such quote of a line of YAML. */
  static Optional<Early> early(String line) {
    int depth = 0;
    int at = 0;
    while (at < line.length()) {
      char character = line.charAt(at);
      if ((character == '"' || character == '\'') && begins(line, at)) {
        int end = end(line, at);
        if (end < line.length() && goesOn(line, at, end, depth > 0)) {
          return Optional.of(new Early(at, end, character));
        }
        at = end;
      } else if (character == '{' || character == '[') {
        depth++;
      } else if (character == '}' || character == ']') {
        depth--;
      } else if (character == '#' && at > 0 && line.charAt(at - 1) == ' ') {
        return Optional.empty();
      }
      at++;
    }
    return Optional.empty();
  }

  /** Whether a value may begin there. */
  private static boolean begins(String line, int at) {
    String before = line.substring(0, at).stripTrailing();
    boolean space = at > 0 && line.charAt(at - 1) == ' ';
    return before.isEmpty()
        || before.endsWith("{")
        || before.endsWith("[")
        || before.endsWith(",")
        || (space && (before.endsWith(":") || before.strip().endsWith("-")));
  }

  /**
   * Guesses, from the quoted text and what follows it, whether the author meant the string to
   * continue.
   */
  private static boolean goesOn(String line, int begin, int end, boolean inBraces) {
    String text = line.substring(begin + 1, end);
    String after = line.substring(end + 1);
    boolean key =
        !line.substring(0, begin).stripTrailing().endsWith(":")
            && after.stripLeading().startsWith(":");
    if (isOpen(text) && !key && after.indexOf(line.charAt(begin)) >= 0) {
      return true;
    }
    boolean atOnce = !after.isEmpty() && " ,}]:#".indexOf(after.charAt(0)) < 0;
    return atOnce || (!inBraces && after.startsWith(","));
  }

  /** Whether a bracket is open at the end. */
  private static boolean isOpen(String text) {
    int open = 0;
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if ("({[".indexOf(character) >= 0) {
        open++;
      } else if (")}]".indexOf(character) >= 0) {
        open--;
      }
    }
    return open > 0;
  }
}
