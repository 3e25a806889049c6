package dev.tasuki.runbook.draft;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.shell.ShellText;
import dev.tasuki.values.message.ShortText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Text with expressions in it. Each stands between two characters that no imported file keeps, so
 * that it passes through the readers of JSON and of options, and nothing that a file says can
 * become an expression.
 */
public final class DraftText {
  public static final char OPEN = '\uE000';
  public static final char CLOSE = '\uE001';

  private static final Pattern EXPRESSION = Pattern.compile(OPEN + "([^" + CLOSE + "]*)" + CLOSE);

  /** An expression, or a placeholder such as {@code <<name>>}, which begins no here-document. */
  private static final Pattern STAND_IN =
      Pattern.compile(EXPRESSION + "|(?<!<)<<[\\p{L}_][\\p{L}\\w.-]*+(?:\\h\\p{L}++){0,9}>>");

  private static final String SECRET =
      "(?:password|passwd|passphrase|token|secret(?:[-_]?(?:access[-_]?)?key|-string)?|api[-_]?key|private[-_]?key|webhook[-_]?url|パスワード)";
  private static final Pattern SECRET_NAME = Pattern.compile("(?is).*" + SECRET);
  private static final Pattern SECRET_VALUE =
      Pattern.compile(
          "(?i)(--(?!no-|ask-|with-|skip-)[\\w-]{0,40}"
              + SECRET
              + "\\x20+|"
              + SECRET
              + "(?:=|\"?:\\x20*(?=\")|:\\x20+(?=\\S+(?:\\n|$)))|Bearer\\x20(?![a-z]+\\b)|://[^/\\s:@]+:(?=[^/\\s@]+@))"
              + "(?![\"']?[$<`"
              + OPEN
              + "]|-)(\"(?:[^\"\\\\\\n]++|\\\\.)++\"|'[^'\\n]+'|[^\\s\"',]+(?=@)"
              + "|(?:[^\\s\"'`,;&|)\\\\]++|[;&)\\\\](?=\\w)(?!\\w+=))++)");

  /** A variable, a placeholder, a file or a switch, in the place of a credential. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "(?s)(?:[$<`【（]|\\{[{\\w]|fileb?://|arn:|\\*{3}).*|.*(?:(?<![\\w$])\\$\\w|\\$[{(]|["
              + OPEN
              + CLOSE
              + "]).*|[@~.]*/[a-z._][a-z\\d._/-]*|(?i:true|false)|[^\\p{L}\\d]*");

  /**
   * The name of a stored secret, or the first word of a sentence. The secret id of a Vault role is
   * a credential, and a UUID.
   */
  private static final Pattern STORED =
      Pattern.compile(
          "(?i)secret[-_]?(?:id|name|arn)[\"']?[=:\\s\\\\]+[\"']?(?!\\p{XDigit}{8}-)([^\\s\"']+)"
              + "|(?:(?<![\\w-])(?:--)?|tls.?|pull.?|existing.?)secret[=:\\h]+[\"']?((?-i:[a-z]+(?:[-/._][a-z]+\\d{0,2})+))(?![^\\s\"'])"
              + "|(?:token|password|secret):\\h+((?-i:[A-Z][a-z]+))\\h+[\\p{L}→>]");

  private DraftText() {}

  /** The text that stands for the value of this expression. */
  public static String of(String expression) {
    return OPEN + expression + CLOSE;
  }

  /** Reads a command or a script in which expressions may stand. */
  public static ShellText asShell(String text) {
    return new ShellText(text, STAND_IN);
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

  /** As {@link #line}, without credentials. */
  public static String shown(String text, int most) {
    return line(masked(text), most);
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

  /** Without the literal values of credentials. */
  public static String masked(String text) {
    return masked(text, _ -> Masks.MARK);
  }

  /** The values that {@link #masked} replaces. */
  public static List<String> credentials(String text) {
    List<String> found = new ArrayList<>();
    masked(
        text,
        value -> {
          found.add(value);
          return Masks.MARK;
        });
    return found;
  }

  /**
   * Replaces each credential with a mark that the caller chooses, and keeps the quotes around it.
   */
  static String masked(String text, UnaryOperator<String> mark) {
    List<String> names =
        STORED
            .matcher(text)
            .results()
            .flatMap(one -> Stream.of(1, 2, 3).map(one::group).filter(Objects::nonNull))
            .toList();
    Predicate<String> kept = value -> names.contains(value) || REFERENCE.matcher(value).matches();
    String named =
        SECRET_VALUE
            .matcher(text)
            .replaceAll(found -> {
              String quoted = found.group(2);
              String quote = quoted.replaceFirst("(?s)^([\"']?).*", "$1");
              String value = quoted.substring(quote.length(), quoted.length() - quote.length());
              // A text with variables, such as a JSON body, may hold a literal credential too.
              String shown = kept.test(value) ? masked(value, mark) : mark.apply(value);
              return Matcher.quoteReplacement(found.group(1) + quote + shown + quote);
            });
    return Masks.over(
        named,
        found -> {
          // The end of inline code or of a substitution is no part of the value.
          String value = found.replaceFirst("[`)]+[.,。、]?\\z", "");
          return kept.test(value) ? found : mark.apply(value) + found.substring(value.length());
        });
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
