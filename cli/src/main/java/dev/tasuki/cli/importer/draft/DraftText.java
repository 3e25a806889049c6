package dev.tasuki.cli.importer.draft;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.ShortText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Text with expressions in it. Each stands between two characters that no imported file keeps, so
 * that it passes through the readers of JSON and of options, and nothing that a file says can
 * become an expression.
 */
public final class DraftText {
  public static final char OPEN = '\uE000';
  public static final char CLOSE = '\uE001';

  private static final Pattern EXPRESSION = Pattern.compile(OPEN + "([^" + CLOSE + "]*)" + CLOSE);
  private static final String SECRET =
      "(?:password|passwd|passphrase|token|secret(?:[-_]?(?:access[-_]?)?key|-string)?|api[-_]?key|private[-_]?key|webhook[-_]?url|パスワード)";
  private static final Pattern SECRET_NAME = Pattern.compile("(?is).*" + SECRET);
  private static final Pattern SECRET_VALUE =
      Pattern.compile(
          "(?i)(--[\\w-]{0,40}"
              + SECRET
              + "\\x20+|"
              + SECRET
              + "(?:=|\"?:\\x20*(?=\")|:\\x20+(?=\\S+(?:\\n|$)))|Bearer\\x20|://[^/\\s:@]+:(?=[^/\\s@]+@))"
              + "(?![\"']?[$<`"
              + OPEN
              + "]|-)(\"[^\"\\n]+\"|'[^'\\n]+'|[^\\s\"',]+(?=@)|[^\\s\"',]+)");

  private DraftText() {}

  /** The text that stands for the value of this expression. */
  public static String of(String expression) {
    return OPEN + expression + CLOSE;
  }

  /** The expression, if the text is nothing else. */
  public static Optional<String> whole(String text) {
    Matcher found = EXPRESSION.matcher(text);
    return found.matches() ? Optional.of(found.group(1)) : Optional.empty();
  }

  public static boolean isConstant(String text) {
    return text.indexOf(OPEN) < 0;
  }

  /** An expression that gives this text. */
  public static String expression(String text) {
    List<String> parts = new ArrayList<>();
    Matcher found = EXPRESSION.matcher(text);
    int at = 0;
    while (found.find()) {
      if (found.start() > at) {
        parts.add(quoted(text.substring(at, found.start())));
      }
      parts.add("string(" + found.group(1) + ")");
      at = found.end();
    }
    if (at < text.length() || parts.isEmpty()) {
      parts.add(quoted(text.substring(at)));
    }
    return String.join(" + ", parts);
  }

  /** In double quotes, as YAML and CEL both read it. */
  static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"', '\\' -> quoted.append('\\').append(c);
        case '\n' -> quoted.append("\\n");
        default -> quoted.append(isUnprintable(c) ? "\\u%04x".formatted((int) c) : c);
      }
    }
    return quoted.append('"').toString();
  }

  static boolean isUnprintable(int c) {
    return Character.isISOControl(c) || c == 0x2028 || c == 0x2029 || c == 0xFFFE || c == 0xFFFF;
  }

  /** As a template of the runbook language. */
  static String template(String text) {
    return text.replace("${", "$${")
        .replace("$" + OPEN, OPEN + "\"$\"" + CLOSE + OPEN)
        .replace(String.valueOf(OPEN), "${")
        .replace(CLOSE, '}');
  }

  /** For titles and comments, where nothing is evaluated. */
  public static String readable(String text) {
    return EXPRESSION.matcher(text).replaceAll("<$1>").replace("<params.", "<");
  }

  public static String withoutExpressions(String text) {
    return EXPRESSION.matcher(text).replaceAll("");
  }

  /** On one line of at most so many characters. */
  public static String line(String text, int most) {
    String line = text.replaceAll("[\\s\\p{Cc}\\u2028\\u2029\\uFFFE\\uFFFF]+", " ").strip();
    return ShortText.of(line, most);
  }

  /** Whether a variable or field of this name holds a credential. */
  public static boolean namesSecret(String name) {
    return SECRET_NAME.matcher(name).matches();
  }

  /** Without the values of what is named like a credential. */
  public static String masked(String text) {
    return Masks.over(
        SECRET_VALUE.matcher(text).replaceAll("$1***"),
        found -> isPlaceholder(found) ? found : Masks.MARK);
  }

  /**
   * Replaces each credential with a mark that the caller chooses, and keeps the quotes around it.
   */
  static String masked(String text, UnaryOperator<String> mark) {
    String named =
        SECRET_VALUE
            .matcher(text)
            .replaceAll(
                found -> {
                  String quote = found.group(2).replaceFirst("(?s)^([\"']?).*", "$1");
                  return Matcher.quoteReplacement(
                      found.group(1)
                          + quote
                          + mark.apply(
                              found
                                  .group(2)
                                  .substring(
                                      quote.length(), found.group(2).length() - quote.length()))
                          + quote);
                });
    return Masks.over(named, found -> isPlaceholder(found) ? found : mark.apply(found));
  }

  /** What looks like a credential may also be the end of an expression, such as a secret's name. */
  private static boolean isPlaceholder(String value) {
    return !isConstant(value) || value.indexOf(CLOSE) >= 0 || value.matches("(?s)[$<`].*");
  }

  /** The Latin letters and digits of a text as a name in camelCase; empty if it has none. */
  public static String camel(String text) {
    StringBuilder name = new StringBuilder();
    for (String word :
        text.split("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})", -1)) {
      String small = word.toLowerCase(Locale.ROOT);
      if (name.isEmpty()) {
        name.append(small.replaceFirst("^[0-9]+", ""));
      } else if (!small.isEmpty()) {
        name.append(Character.toUpperCase(small.charAt(0))).append(small.substring(1));
      }
    }
    return name.substring(0, Math.min(name.length(), 50));
  }
}
