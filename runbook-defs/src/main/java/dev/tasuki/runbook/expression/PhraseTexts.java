package dev.tasuki.runbook.expression;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelExpr;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The quoted phrases that {@code translated(…)} shows. Only those are translated that {@link
 * TranslatedExpression} allows, so none that is compared.
 */
public final class PhraseTexts {
  private static final Pattern CALL =
      Pattern.compile("(?<![\\w.])" + WordFunctions.TRANSLATED + "\\s*\\(");

  private PhraseTexts() {}

  /** Whether this part of an expression is a {@code translated(…)}. */
  public static boolean isTranslated(ExpressionTree part) {
    return part instanceof ExpressionTree.Call call
        && call.function().equals(WordFunctions.TRANSLATED);
  }

  /** The phrases of an expression that a table of words may translate. */
  public static SortedSet<String> of(String expression) {
    SortedSet<String> found = new TreeSet<>();
    var _ =
        expanded(
            expression,
            phrase -> {
              found.add(phrase);
              return phrase;
            });
    return found;
  }

  /** The places of a phrase that {@code fill} puts values in, such as {@code {0}}. */
  public static SortedSet<String> places(String phrase) {
    return WordFunctions.PLACE
        .matcher(phrase)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The expression with {@code {"en": x, "ja": …}} in place of each {@code translated(x)}. */
  public static String expanded(String expression, UnaryOperator<String> japanese) {
    if (!expression.contains(WordFunctions.TRANSLATED)) {
      return expression;
    }
    StringBuilder result = new StringBuilder();
    Matcher call = CALL.matcher(expression).useTransparentBounds(true);
    int at = 0;
    while (at < expression.length()) {
      int next = after(expression, at);
      int close =
          call.region(at, expression.length()).lookingAt() ? close(expression, call.end()) : -1;
      if (close < 0) {
        result.append(expression, at, next);
        at = next;
      } else {
        String english = expression.substring(call.end(), close);
        result.append("{\"en\": " + english + ", \"ja\": " + inJapanese(english, japanese) + "}");
        at = close + 1;
      }
    }
    return result.toString();
  }

  /** The offset of the next character. A quoted string counts as one character. */
  private static int after(String text, int at) {
    if (text.charAt(at) != '"' && text.charAt(at) != '\'') {
      return at + 1;
    }
    int end = TemplateText.endOfString(text, at);
    return end < 0 ? text.length() : end + 1;
  }

  /** The parenthesis that closes the one before {@code from}; -1 if there is none. */
  private static int close(String text, int from) {
    int depth = 0;
    for (int at = from; at < text.length(); at = after(text, at)) {
      if (text.charAt(at) == '(') {
        depth++;
      } else if (text.charAt(at) == ')' && --depth < 0) {
        return at;
      }
    }
    return -1;
  }

  private static String inJapanese(String english, UnaryOperator<String> japanese) {
    StringBuilder result = new StringBuilder();
    int done = 0;
    for (Map.Entry<Integer, CelExpr> shown : shown(english).entrySet()) {
      int at = shown.getKey();
      if (shown.getValue().getKind() == CelExpr.ExprKind.Kind.SELECT) {
        int field = english.indexOf("en", at);
        result.append(english, done, field).append("ja");
        done = field + 2;
      } else {
        String phrase = shown.getValue().constant().stringValue();
        result.append(english, done, at).append(quoted(japanese.apply(phrase)));
        boolean raw = Character.isLetter(english.charAt(at));
        done = after(english, raw ? at + 1 : at);
      }
    }
    return result.append(english, done, english.length()).toString();
  }

  /**
   * The displayed parts of an expression, by offset. Empty after a syntax error, which the checker
   * reports.
   */
  private static SortedMap<Integer, CelExpr> shown(String text) {
    SortedMap<Integer, CelExpr> parts = new TreeMap<>();
    tree(text)
        .ifPresent(tree -> {
          for (CelExpr part : TranslatedExpression.shown(tree.getExpr())) {
            Optional.ofNullable(tree.getSource().getPositionsMap().get(part.id()))
                .ifPresent(point -> parts.put(text.offsetByCodePoints(0, point), part));
          }
        });
    return parts;
  }

  private static Optional<CelAbstractSyntaxTree> tree(String text) {
    try {
      return Optional.of(CelEnvironment.parse(text).result().getAst());
    } catch (CelValidationException unparsed) {
      return Optional.empty();
    }
  }

  private static String quoted(String text) {
    return '"'
        + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r")
        + '"';
  }
}
