package dev.tasuki.activities.database;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.Text;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses how a login can end a session. On RDS, a procedure takes the place of the privilege for
 * KILL.
 */
record MysqlKill(Statement statement) {
  private static final int NO_GRANT_TABLES = 1290;
  private static final int NO_SUCH_PROCEDURE = 1305;
  private static final int WRONG_ARGUMENT_COUNT = 1318;
  private static final int EXECUTE_DENIED = 1370;
  private static final Pattern GLOBAL_GRANT =
      Pattern.compile("GRANT ([A-Z0-9_, ]+) ON \\*\\.\\* TO ");

  /** Returns the SQL without running it, or fails if the login has no way to end the session. */
  String sqlFor(DatabaseSession session) throws SQLException {
    if (session.user().equals(user()) || mayKillOthers()) {
      return "kill connection " + session.id();
    }
    if (mayCallRdsKill()) {
      return "call mysql.rds_kill(" + session.id() + ")";
    }
    throw new RunbookException(
        RunbookError.TARGET_DENIED, Text.of("sessions.may-not-kill", String.valueOf(session.id())));
  }

  private String user() throws SQLException {
    ResultSet row = statement.executeQuery("select user()");
    row.next();
    return row.getString(1).replaceFirst("@[^@]*$", "");
  }

  /** Unlike information_schema, SHOW GRANTS includes the privileges of active roles. */
  private boolean mayKillOthers() throws SQLException {
    Set<String> privileges = new HashSet<>();
    try (ResultSet row = statement.executeQuery("show grants")) {
      while (row.next()) {
        Matcher grant = GLOBAL_GRANT.matcher(row.getString(1));
        if (grant.lookingAt()) {
          privileges.addAll(List.of(grant.group(1).split(", ?", -1)));
        }
      }
    } catch (SQLException e) {
      if (e.getErrorCode() == NO_GRANT_TABLES) {
        return true;
      }
      throw e;
    }
    return Stream.of("ALL PRIVILEGES", "SUPER", "CONNECTION_ADMIN", "CONNECTION ADMIN")
        .anyMatch(privileges::contains);
  }

  /**
   * The server checks the privilege before it counts the arguments, so a call without any tests it
   * and runs nothing.
   */
  private boolean mayCallRdsKill() throws SQLException {
    try {
      statement.execute("call mysql.rds_kill()");
      return false;
    } catch (SQLException e) {
      return switch (e.getErrorCode()) {
        case WRONG_ARGUMENT_COUNT -> true;
        case NO_SUCH_PROCEDURE, EXECUTE_DENIED -> false;
        default -> throw e;
      };
    }
  }
}
