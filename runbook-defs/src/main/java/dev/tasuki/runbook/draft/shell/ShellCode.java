package dev.tasuki.runbook.draft.shell;

import dev.tasuki.catalogue.shell.ShellToken;
import dev.tasuki.runbook.draft.DraftText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Searches the code of a command, as opposed to its quotes, comments and placeholders. */
public final class ShellCode {
  /** Matches where a command begins. */
  public static final String START =
      "(?:^|(?<=[\\n;&|(`!{])|(?<=\\b(?:if|do|then|else|elif|while|until)\\h))\\h*+";

  /** Here {@code &&} and {@code ;} join a test and what depends on it. */
  private static final Pattern CONDITION =
      Pattern.compile("(?s).*(?:(?:^|[;&]\\s*)(?:\\[\\[?|test|!)\\s|grep\\h+-\\w*q|\\$\\?).*");

  private ShellCode() {}

  /** Splits at {@code &&} and {@code ;} outside of quotes, brackets and comments. */
  public static List<String> pipelines(String text) {
    if (CONDITION.matcher(text).matches() || code(text).contains("||")) {
      return List.of(text);
    }
    List<String> found = new ArrayList<>();
    int from = 0;
    for (ShellToken token : tokens(text)) {
      if (token.kind() == ShellToken.Kind.SEPARATOR
          && text.substring(token.from(), token.to()).matches("&&|;")) {
        found.add(text.substring(from, token.from()));
        from = token.to();
      }
    }
    found.add(text.substring(from));
    return found.stream()
        .map(one -> one.replaceAll("^(?:\\s|\\\\\\n)++|\\\\\\n\\s*\\z", "").strip())
        .filter(one -> !one.isEmpty())
        .toList();
  }

  /** The tokens of a text, in which a placeholder such as {@code <pod>} is no redirection. */
  static List<ShellToken> tokens(String text) {
    StringBuilder hidden = new StringBuilder(text);
    String code = DraftText.asShell(text).code();
    for (MatchResult found : PlaceholderSyntax.IN_SCRIPT.matcher(code).results().toList()) {
      hidden.replace(found.start(), found.end(), "_".repeat(found.group().length()));
    }
    return DraftText.asShell(hidden.toString()).tokens();
  }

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
    return PlaceholderSyntax.hidden(DraftText.asShell(text).code());
  }
}
