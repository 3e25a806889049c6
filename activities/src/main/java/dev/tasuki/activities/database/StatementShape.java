package dev.tasuki.activities.database;

import dev.tasuki.activities.outbound.OutsideText;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A statement without its values and comments, which may be secrets or customers' data. It ends
 * early wherever the server's settings decide how the rest is read.
 */
record StatementShape(String text) {
  private static final int LONGEST = 300;
  private static final String LETTER = "A-Za-z_\\x{80}-\\x{10FFFF}";
  private static final String NAME = "[" + LETTER + "][" + LETTER + "0-9$]*+";
  private static final String VALUE =
      "[bexn]?'[^'\\\\]*+'|[.]?[0-9][\\w.]*+|(?:true|false)(?![" + LETTER + "0-9$])";

  private static final Pattern POSTGRES =
      tokens("--[^\\r\\n]*+", "\\$[0-9]++|(?<tag>\\$\\w*+\\$).*?(?-i:\\k<tag>)", "\"[^\"]*+\"|#");
  private static final Pattern MYSQL =
      tokens("(?:#|--[\\x00-\\x20\\x7f])[^\\n]*+", "\"[^\"\\\\]*+\"", "`[^`]*+`");

  /** Other statements are maintenance, and may have values that are not quoted. */
  private static final Pattern OF_DATA =
      Pattern.compile("(?i)[( ]*(select|with|insert|update|delete|replace|merge|call|execute)\\b");

  /** Monitoring, and the locks for which healthy programs wait. */
  private static final Pattern NO_WORK =
      Pattern.compile(
          "(?i)pg_stat|pg_catalog|(performance|information)_schema|pg_advisory|get_lock");

  private static Pattern tokens(String comment, String value, String name) {
    return Pattern.compile(
        "(?is)(?<gap>\\s++|/\\*(?!m?!).*?\\*/|"
            + comment
            + ")|(?<value>"
            + VALUE
            + "|"
            + value
            + ")|"
            + NAME
            + "|"
            + name
            + "|/(?!\\*)|[-+*<>=~!@%^&|?(),.:\\[\\]]");
  }

  static StatementShape ofPostgres(String statement) {
    return of(statement, POSTGRES);
  }

  static StatementShape ofMysql(String statement) {
    return of(statement, MYSQL);
  }

  private static StatementShape of(String statement, Pattern tokens) {
    StringBuilder kept = new StringBuilder();
    Matcher token = tokens.matcher(statement);
    int at = 0;
    while (token.region(at, statement.length()).lookingAt() && !isNestedComment(token.group())) {
      kept.append(
          token.group("gap") != null ? " " : token.group("value") != null ? "?" : token.group());
      at = token.end();
    }
    if (!statement.substring(at).matches("[;\\s]*")) {
      kept.append(" …");
    }
    // Lists of any length are one statement.
    return new StatementShape(
        OutsideText.line(kept.toString(), Integer.MAX_VALUE).replaceAll("\\?[?, ]*\\?", "?"));
  }

  private static boolean isNestedComment(String token) {
    return token.startsWith("/*") && token.indexOf("/*", 2) > 0;
  }

  /** The same for a statement and for MySQL's digest of it, which quotes and spaces it anew. */
  String key() {
    return text.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
  }

  boolean isWork() {
    return OF_DATA.matcher(text).lookingAt() && !NO_WORK.matcher(text).find();
  }

  boolean reads(String table) {
    return Pattern.compile("(?i)\\b(from|update)\\b.*(?<!\\w)" + Pattern.quote(table) + "(?!\\w)")
        .matcher(text)
        .find();
  }

  /** A long list of columns gives way to the tables and conditions. */
  String shown() {
    return OutsideText.line(
        text.replaceFirst("(?i)^(select) (?:[^ ]++ (?<! from )){7,200}?(from )", "$1 … $2"),
        LONGEST);
  }
}
