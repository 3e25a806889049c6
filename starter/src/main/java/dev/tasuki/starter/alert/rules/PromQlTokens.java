package dev.tasuki.starter.alert.rules;

import dev.tasuki.catalogue.alert.PromQlScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The tokens of a PromQL expression. Its methods throw {@link Unreadable}. */
final class PromQlTokens {
  private static final int MOST = 5_000;
  private static final Pattern STRAY =
      Pattern.compile("[^-+*/%^<>=(){},@\\w:.]|[a-zA-Z_:][\\w:]*+\\..*");

  /** The expression is no PromQL. The message is the token at which that shows. */
  static final class Unreadable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unreadable(String token) {
      super(token);
    }
  }

  private final List<String> tokens = new ArrayList<>();
  private int next;

  PromQlTokens(String expression) {
    int at = 0;
    for (String token : PromQlScanner.tokens(expression)) {
      if (PromQlScanner.counts(token)) {
        if (STRAY.matcher(token).matches() || tokens.size() > MOST) {
          throw new Unreadable(expression.substring(at, Math.min(at + 20, expression.length())));
        }
        tokens.add(token);
      }
      at += token.length();
    }
  }

  /** In lower case, as keywords are compared; empty at the end. */
  String peek() {
    return next < tokens.size() ? tokens.get(next).toLowerCase(Locale.ROOT) : "";
  }

  String take() {
    if (next == tokens.size()) {
      throw new Unreadable(tokens.isEmpty() ? "" : tokens.getLast());
    }
    return tokens.get(next++);
  }

  boolean skip(String token) {
    boolean there = peek().equals(token);
    next += there ? 1 : 0;
    return there;
  }

  /** The empty token is the end. */
  void expect(String token) {
    if (!skip(token)) {
      throw new Unreadable(take());
    }
  }

  /** A list of labels in parentheses. */
  List<String> names() {
    List<String> names = new ArrayList<>();
    expect("(");
    while (!skip(")")) {
      names.add(unquoted(take()));
      skip(",");
    }
    return names;
  }

  static boolean isText(String token) {
    return !token.isEmpty() && "\"'`".indexOf(token.charAt(0)) >= 0;
  }

  static String unquoted(String token) {
    return isText(token) ? token.substring(1, token.length() - 1) : token;
  }
}
