package dev.tasuki.runbook.script;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A shell ends a line only at LF. After a comment that ends in CR, it skips the commands and
 * reports success.
 */
public final class LineEnds {
  /** Passes over escapes, comments and quotes within a line, where a CR is data. */
  private static final Pattern TOKEN =
      Pattern.compile("\\\\[^\r]|(?<![^\\s;])#[^\r\n]*|'[^'\n]*'|\"[^\"\n]*\"|\r");

  /** These take any line end and a byte order mark. */
  private static final Pattern TOLERANT = Pattern.compile("(.*/)?(python[0-9.]*|node|pwsh)");

  private LineEnds() {}

  /** YAML does the same to an inline script, so a checkout on Windows gives the same digest. */
  static String ofFile(String text) {
    return !text.contains("\n") && firstCr(text).isPresent()
        ? text.replace('\r', '\n')
        : text.replace("\r\n", "\n");
  }

  /** Why this interpreter would not read the input's text as its author sees it. */
  public static Optional<Text> refusal(String input, String text, List<String> interpreter) {
    if (interpreter.stream().anyMatch(TOLERANT.asMatchPredicate())) {
      return Optional.empty();
    }
    if (text.startsWith("\uFEFF")) {
      return Optional.of(Text.of("script-step.byte-order-mark", input));
    }
    return firstCr(text)
        .map(cr -> text.substring(0, cr.end()).lines().count())
        .map(line -> Text.of("script-step.line-end", input, line));
  }

  private static Optional<MatchResult> firstCr(String text) {
    return TOKEN.matcher(text).results().filter(token -> token.group().equals("\r")).findFirst();
  }
}
