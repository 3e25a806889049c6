package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.shell.PlaceholderSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Divides a line as a shell does. */
public final class ShellWords {
  /** Here {@code &&} and {@code ;} join a test and what depends on it. */
  private static final Pattern CONDITION =
      Pattern.compile("(?s).*(?:(?:^|[;&]\\s*)(?:\\[\\[?|test|!)\\s|grep\\h+-\\w*q|\\$\\?).*");

  private static final Pattern PIECE =
      Pattern.compile(
          "'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|\\\\(.)|((?:\\uE000[^\\uE001]*+|[^\\s'\"\\\\()\\uE000]++)++)|\\s++(?:#.*)?");
  private static final Pattern BRACES =
      Pattern.compile("\\{[^{}=:\\s]*(?:,|\\.\\.)[^{}=:\\s]*}|\\{[a-z][a-z_-]{2,60}}");

  private ShellWords() {}

  /** The words of a command without variables or operators; empty if only a shell can tell them. */
  static Optional<List<String>> of(String command) {
    List<String> words = new ArrayList<>();
    Matcher piece = PIECE.matcher(command);
    boolean inWord = false;
    for (int at = 0; at < command.length(); at = piece.end()) {
      if (!piece.region(at, command.length()).lookingAt()
          || (piece.group(4) != null && BRACES.matcher(piece.group(4)).find())) {
        return Optional.empty();
      }
      boolean space = Character.isWhitespace(command.charAt(at));
      if (!space) {
        String text = PlaceholderSyntax.name(piece);
        text = piece.group(2) == null ? text : text.replaceAll("\\\\([\"\\\\])", "$1");
        words.add(inWord ? words.removeLast() + text : text);
      }
      inWord = !space;
    }
    return Optional.of(words);
  }

  /** Splits at {@code &&} and {@code ;} outside of quotes, brackets and comments. */
  public static List<String> pipelines(String text) {
    if (CONDITION.matcher(text).matches()) {
      return List.of(text);
    }
    List<String> found = new ArrayList<>();
    Matcher part =
        Pattern.compile(
                "(?s)\\\\.|'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*+`|(?<!\\S)#[^\\n]*+|&&|\\|\\||[;()]")
            .matcher(text);
    int from = 0;
    int depth = 0;
    while (part.find()) {
      switch (part.group()) {
        case "(" -> depth++;
        case ")" -> depth--;
        case "||" -> {
          return List.of(text);
        }
        case "&&", ";" -> {
          if (depth == 0) {
            found.add(text.substring(from, part.start()));
            from = part.end();
          }
        }
        default -> {}
      }
    }
    found.add(text.substring(from));
    return found.stream()
        .map(one -> one.replaceAll("^(?:\\s|\\\\\\n)++|\\\\\\n\\s*\\z", "").strip())
        .filter(one -> !one.isEmpty())
        .toList();
  }
}
