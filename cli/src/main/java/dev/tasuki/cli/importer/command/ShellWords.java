package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.shell.PlaceholderSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The words of one pipeline, without their quotes and with variables as expressions. */
final class ShellWords {
  private static final Pattern VARIABLE =
      Pattern.compile("\\$(?:([A-Za-z_]\\w*)|\\{([A-Za-z_]\\w*)})");

  /** Here {@code &&} and {@code ;} join a test and what depends on it. */
  private static final Pattern CONDITION =
      Pattern.compile("(?s).*(?:(?:^|[;&]\\s*)(?:\\[\\[?|test|!)\\s|grep\\h+-\\w*q|\\$\\?).*");

  private static final Pattern NO_OUTPUT = Pattern.compile("2>&1|[12&]?>\\s*/dev/null");
  private static final Pattern FOR_THE_SHELL =
      Pattern.compile(
          "[<>&;()`]|\\|\\||\\{[^{}=:\\s]*(?:,|\\.\\.)[^{}=:\\s]*}|\\{[a-z][a-z_-]{2,60}}");

  /** The words of each command between the pipes. */
  final List<List<String>> commands = new ArrayList<>();

  /** The first thing that only a shell can do. */
  Optional<String> shellOnly = Optional.empty();

  String comment = "";

  private final StringBuilder filled = new StringBuilder();
  private final StringBuilder word = new StringBuilder();
  private final String text;
  private final ShellVariables variables;
  private final boolean declare;
  private List<String> words = new ArrayList<>();
  private boolean inWord;
  private char quote;

  /**
   * Reads them.
   *
   * @param declare as {@link ShellVariables#variable} takes it
   */
  ShellWords(String text, ShellVariables variables, boolean declare) {
    this.text = text;
    this.variables = variables;
    this.declare = declare;
    int at = 0;
    while (at < text.length()) {
      at = read(at);
    }
    endCommand();
  }

  /** Splits at {@code &&} and {@code ;} outside of quotes, brackets and comments. */
  static List<String> pipelines(String text) {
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

  /** As it is written, with variables as expressions. */
  String filled() {
    return filled.toString();
  }

  private Optional<Matcher> at(Pattern pattern, int at) {
    Matcher matcher = pattern.matcher(text).region(at, text.length()).useTransparentBounds(true);
    return matcher.lookingAt() ? Optional.of(matcher) : Optional.empty();
  }

  private int read(int at) {
    char c = text.charAt(at);
    Optional<Matcher> placeholder = at(PlaceholderSyntax.PATTERN, at);
    if (placeholder.isPresent()) {
      String written = PlaceholderSyntax.name(placeholder.get());
      List<String> before = words.stream().map(DraftText::withoutExpressions).toList();
      String meant =
          declare
              ? PlaceholderNames.of(written, before, DraftText.withoutExpressions(word.toString()))
              : written;
      return value(placeholder.get(), variables.placeholder(written, meant));
    }
    Optional<Matcher> variable = quote == '\'' ? Optional.empty() : at(VARIABLE, at);
    if (variable.isPresent()) {
      return value(
          variable.get(), variables.variable(PlaceholderSyntax.name(variable.get()), declare));
    }
    int end = quote == 0 ? bare(at, c) : quoted(at, c);
    filled.append(text, at, end);
    return end;
  }

  private int value(Matcher found, Optional<String> value) {
    if (value.isEmpty()) {
      onlyShell(found.group());
    }
    filled.append(value.orElse(found.group()));
    word.append(value.orElse(found.group()));
    inWord |= !value.equals(Optional.of(""));
    return found.end();
  }

  private int quoted(int at, char c) {
    boolean escapes = at + 1 < text.length() && "\"\\$`\n".indexOf(text.charAt(at + 1)) >= 0;
    if (c == quote) {
      quote = 0;
    } else if (quote == '"' && c == '\\' && escapes) {
      word.append(text.charAt(at + 1) == '\n' ? "" : text.charAt(at + 1));
      return at + 2;
    } else {
      if (quote == '"' && (c == '`' || expands(at))) {
        onlyShell(text.substring(at, Math.min(text.length(), at + 2)));
      }
      word.append(c);
    }
    return at + 1;
  }

  private boolean expands(int at) {
    return text.charAt(at) == '$'
        && at + 1 < text.length()
        && "({0123456789@*#?!$".indexOf(text.charAt(at + 1)) >= 0;
  }

  private int bare(int at, char c) {
    Optional<Matcher> silenced = inWord ? Optional.empty() : at(NO_OUTPUT, at);
    if (silenced.isPresent()) {
      return silenced.get().end();
    }
    if (c == '#' && !inWord) {
      int end = text.indexOf('\n', at) < 0 ? text.length() : text.indexOf('\n', at);
      comment = text.substring(at + 1, end).strip();
      return end;
    }
    if (c == '\\' && at + 1 < text.length()) {
      if (text.charAt(at + 1) != '\n') {
        word.append(text.charAt(at + 1));
        inWord = true;
      }
      return at + 2;
    }
    if (expands(at) || text.startsWith("$'", at)) {
      onlyShell(text.substring(at, at + 2));
    }
    at(FOR_THE_SHELL, at).ifPresent(found -> onlyShell(found.group()));
    if (c == '|') {
      endCommand();
    } else if (Character.isWhitespace(c)) {
      endWord();
    } else {
      inWord = true;
      if (c == '"' || c == '\'') {
        quote = c;
      } else {
        word.append(c);
      }
    }
    return at + 1;
  }

  private void onlyShell(String what) {
    shellOnly = shellOnly.or(() -> Optional.of(DraftText.line(what, 60)));
  }

  private void endWord() {
    if (inWord) {
      words.add(word.toString());
    }
    word.setLength(0);
    inWord = false;
  }

  private void endCommand() {
    endWord();
    if (!words.isEmpty()) {
      commands.add(List.copyOf(words));
    }
    words = new ArrayList<>();
  }
}
