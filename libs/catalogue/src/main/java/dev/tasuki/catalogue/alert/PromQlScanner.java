package dev.tasuki.catalogue.alert;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Splits any text into the tokens of PromQL, which add up to that text again. */
public final class PromQlScanner {
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)(?:\\s|#[^\\r\\n]*+)++|\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+'|`[^`]*+`"
              + "|\\[[^]]*+]|[0-9.]++[eE][-+][0-9]++|[\\w:.]++|[=!]~|[=!<>]=|.");

  private PromQlScanner() {}

  public static List<String> tokens(String text) {
    return TOKEN.matcher(text).results().map(MatchResult::group).toList();
  }

  /** Whether a token is neither space nor a comment. */
  public static boolean counts(String token) {
    return token.charAt(0) != '#' && !Character.isWhitespace(token.charAt(0));
  }
}
