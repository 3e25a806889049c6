package dev.tasuki.cli.importer.shell;

import dev.tasuki.cli.importer.draft.ShellQuoting;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Searches the code of a command, as opposed to its quotes, comments and placeholders. */
public final class ShellCode {
  /** Matches where a command begins. */
  public static final String START =
      "(?:^|(?<=[\\n;&|(`!{])|(?<=\\b(?:if|do|then|else|elif|while|until)\\h))\\h*+";

  private ShellCode() {}

  /** Replaces what a pattern finds in the code of a text, and so not in its quotes or comments. */
  public static String replaced(
      String text, Pattern pattern, Function<MatchResult, String> replacement) {
    StringBuilder result = new StringBuilder(text);
    for (MatchResult found : pattern.matcher(code(text)).results().toList().reversed()) {
      result.replace(found.start(), found.end(), replacement.apply(found));
    }
    return result.toString();
  }

  /** The text with its quotes, comments and placeholders blanked out. Positions do not change. */
  public static String code(String text) {
    return PlaceholderSyntax.hidden(new ShellQuoting(text).code());
  }
}
