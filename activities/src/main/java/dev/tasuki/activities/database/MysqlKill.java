package dev.tasuki.activities.database;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.sql.PreparedStatement;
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

  /** The login may not read a table or column, or the table does not exist, as on MariaDB. */
  private static final Set<Integer> UNREADABLE = Set.of(1142, 1143, 1146);

  /** A session does not show which account of its user it has, so all must have the privilege. */
  private static final String SYSTEM_ACCOUNT =
      """
      select min(g.priv is not null) from mysql.user u
      left join mysql.global_grants g on g.user = u.user and g.host = u.host and g.priv = 'SYSTEM_USER'
      where u.user = ?
      """;

  private static final Pattern GLOBAL_GRANT =
      Pattern.compile("GRANT ([A-Z0-9_, ]+) ON \\*\\.\\* TO ");

  /** Returns the SQL without running it, or fails if the login has no way to end the session. */
  String sqlFor(DatabaseSession session) throws SQLException {
    if (session.user().equals(user())) {
      return "kill connection " + session.id();
    }
    if (hasAny("SUPER", "CONNECTION_ADMIN", "CONNECTION ADMIN")) {
      if (isSystemAccount(session.user()) && !hasAny("SYSTEM_USER")) {
        throw new RunbookException(
            RunbookError.TARGET_DENIED,
            Text.of("sessions.system-user", String.valueOf(session.id())));
      }
      return "kill connection " + session.id();
    }
    if (mayCallRdsKill()) {
      return "call mysql.rds_kill(" + session.id() + ")";
    }
    throw new RunbookException(
        RunbookError.TARGET_DENIED, Text.of("sessions.may-not-kill", String.valueOf(session.id())));
  }

  /** False if the server does not tell. It then refuses the KILL itself. */
  private boolean isSystemAccount(String user) throws SQLException {
    try (PreparedStatement query = statement.getConnection().prepareStatement(SYSTEM_ACCOUNT)) {
      query.setString(1, user);
      ResultSet row = query.executeQuery();
      return row.next() && row.getBoolean(1);
    } catch (SQLException e) {
      if (UNREADABLE.contains(e.getErrorCode())) {
        return false;
      }
      throw e;
    }
  }

  private String user() throws SQLException {
    ResultSet row = statement.executeQuery("select user()");
    row.next();
    return row.getString(1).replaceFirst("@[^@]*$", "");
  }

  /** Unlike information_schema, SHOW GRANTS includes the privileges of active roles. */
  private boolean hasAny(String... wanted) throws SQLException {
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
    return privileges.contains("ALL PRIVILEGES")
        || Stream.of(wanted).anyMatch(privileges::contains);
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
