package dev.tasuki.activities.probe;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes sure that a query is one statement that cannot leave its transaction. That the statement
 * writes nothing is then the database's to enforce. A semicolon is refused even within quotes,
 * since servers and drivers disagree on where those end.
 */
final class ReadingStatement {
  private static final Pattern READS =
      Pattern.compile("(?i)[(\\s]*(?:select|with|show|explain|values|table)\\b");

  /** Also well-known ways to act in spite of a read-only transaction. */
  private static final Pattern ACTS =
      Pattern.compile(
          "(?i);|\\x00|u&\"|outfile|dumpfile|openquery|openrowset|opendatasource|next\\s+value"
              + "|\\b(?:set_config|dblink\\w*|query_to_xml\\w*|lo_export"
              + "|pg_(?:terminate|cancel|reload|promote|switch|drop|create|stat_reset|wal_replay)\\w*)\\b");

  private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"|\\[[^]]*](?!])");
  private static final Pattern LEAVES_PARENTHESES =
      Pattern.compile("(?i)--|/\\*|['\"\\[{]|\\binto\\b");

  private ReadingStatement() {}

  /** What is sent for the query; throws {@code INPUT_INVALID} if nothing may be. */
  static String of(String query, SqlEngine engine) {
    String statement = query.strip().replaceFirst(";$", "");
    refuse(ACTS, statement);
    if (!READS.matcher(statement).lookingAt()) {
      throw refused(statement.split("\\s", 2)[0]);
    }
    return engine == SqlEngine.SQLSERVER ? enclosed(statement) : statement;
  }

  /**
   * SQL Server has no read-only transaction, and needs no semicolon between statements. Between
   * parentheses its grammar takes one SELECT and nothing else.
   */
  private static String enclosed(String statement) {
    String bare = QUOTED.matcher(statement).replaceAll(" ");
    refuse(LEAVES_PARENTHESES, bare);
    int depth = 0;
    for (int at = 0; at < bare.length(); at++) {
      if (bare.charAt(at) == '(') {
        depth++;
      } else if (bare.charAt(at) == ')' && --depth < 0) {
        throw refused(")");
      }
    }
    return "(" + statement + ")";
  }

  private static void refuse(Pattern pattern, String statement) {
    Matcher found = pattern.matcher(statement);
    if (found.find()) {
      throw refused(found.group());
    }
  }

  private static RunbookException refused(String part) {
    return new RunbookException(RunbookError.INPUT_INVALID, Text.of("sql.not-a-read", part));
  }
}
