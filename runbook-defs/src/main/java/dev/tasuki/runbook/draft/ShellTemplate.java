package dev.tasuki.runbook.draft;

import dev.tasuki.catalogue.shell.ShellText;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Replaces the expressions in a shell script with variables, quoted as their place requires. */
final class ShellTemplate {
  /** What a here-document expands, outside of expressions. */
  private static final Pattern SPECIAL =
      Pattern.compile(
          "[\\\\$`](?![^" + DraftText.OPEN + DraftText.CLOSE + "]*+" + DraftText.CLOSE + ")");

  private ShellTemplate() {}

  /**
   * The script without expressions.
   *
   * @param variable gives the name of the variable that holds an expression's value
   */
  static String render(String template, UnaryOperator<String> variable) {
    String text = withExpandingDocuments(template);
    ShellText quoting = DraftText.asShell(text);
    StringBuilder script = new StringBuilder();
    int at = 0;
    for (int open = text.indexOf(DraftText.OPEN);
        open >= 0;
        open = text.indexOf(DraftText.OPEN, at)) {
      int close = text.indexOf(DraftText.CLOSE, open);
      script.append(text, at, open);
      // A "$" or a backslash directly before the variable would change how the shell reads it.
      if (open > 0 && quoting.at(open - 1).expands() && "$\\".indexOf(text.charAt(open - 1)) >= 0) {
        script.insert(script.length() - 1, '\\');
      }
      String value = "${" + variable.apply(text.substring(open + 1, close)) + "}";
      script.append(
          switch (quoting.at(close)) {
            case CODE, ESCAPED -> '"' + value + '"';
            case SINGLE_QUOTES -> "'\"" + value + "\"'";
            case DOLLAR_QUOTES -> "'\"" + value + "\"$'";
            case DOUBLE_QUOTES, ARITHMETIC, COMMENT, HERE_DOCUMENT, LITERAL_DOCUMENT -> value;
          });
      at = close + 1;
    }
    return script.append(text, at, text.length()).toString();
  }

  /** A quoted here-document that needs a value loses its quotes, and its text is escaped. */
  private static String withExpandingDocuments(String template) {
    StringBuilder text = new StringBuilder(template);
    for (ShellText.LiteralDocument one :
        DraftText.asShell(template).literalDocuments().reversed()) {
      String body = template.substring(one.body(), one.end());
      if (!DraftText.isConstant(body)) {
        text.replace(one.body(), one.end(), SPECIAL.matcher(body).replaceAll("\\\\$0"));
        text.replace(one.from(), one.to(), one.delimiter());
      }
    }
    return text.toString();
  }
}
