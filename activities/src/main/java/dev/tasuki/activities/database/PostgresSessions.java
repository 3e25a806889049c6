package dev.tasuki.activities.database;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** The sessions of PostgreSQL 10 or later. */
record PostgresSessions(Connection connection) implements SessionServer {
  /**
   * Healthy programs wait for advisory locks to elect a leader, and an index that is built
   * concurrently waits for virtual transactions without blocking anybody.
   */
  private static final String SESSIONS =
      """
      select pid, extract(epoch from backend_start)::text, coalesce(usename, ''), coalesce(host(client_addr), ''),
             left(query, 200), coalesce(xact_start, state_change, backend_start), state = 'idle',
             case when wait_event_type = 'Lock' and wait_event not in ('advisory', 'virtualxid') then pg_blocking_pids(pid)::int8[] else '{}' end,
             datname = current_database()
      from pg_stat_activity
      where backend_type = 'client backend' and pid <> pg_backend_pid() and usename is distinct from 'rdsadmin'
      """;

  private static final String SERVER =
      """
      select clock_timestamp(), pg_has_role('pg_read_all_stats', 'usage'),
             current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
      """;

  /** The conditions on which {@code pg_terminate_backend} refuses. */
  private static final String MAY_END =
      """
      select r.rolsuper and not current_setting('is_superuser')::bool,
             pg_has_role(r.oid, 'usage') or pg_has_role('pg_signal_backend', 'usage')
      from pg_stat_activity a join pg_roles r on r.oid = a.usesysid where a.pid = ?
      """;

  @Override
  public Listed list() throws SQLException {
    List<DatabaseSession> sessions = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      ResultSet row = statement.executeQuery(SESSIONS);
      while (row.next()) {
        List<Long> blockers = List.of((Long[]) row.getArray(8).getArray());
        sessions.add(
            new DatabaseSession(
                row.getLong(1),
                row.getString(2),
                row.getBoolean(9),
                row.getString(3),
                row.getString(4),
                row.getString(5),
                row.getObject(6, OffsetDateTime.class).toInstant(),
                row.getBoolean(7),
                !blockers.isEmpty(),
                blockers));
      }
      ResultSet server = statement.executeQuery(SERVER);
      if (!server.next() || !server.getBoolean(2)) {
        // The sessions of other users would just be missing.
        throw new RunbookException(RunbookError.TARGET_DENIED, Text.of("sessions.hidden"));
      }
      return new Listed(
          server.getObject(1, OffsetDateTime.class).toInstant(),
          server.getLong(3),
          sessions,
          Text.EMPTY);
    }
  }

  @Override
  public void checkMayEnd(List<DatabaseSession> sessions) throws SQLException {
    try (PreparedStatement check = connection.prepareStatement(MAY_END)) {
      for (DatabaseSession session : sessions) {
        check.setLong(1, session.id());
        ResultSet row = check.executeQuery();
        if (row.next() && (row.getBoolean(1) || !row.getBoolean(2))) {
          String id = String.valueOf(session.id());
          throw new RunbookException(
              RunbookError.TARGET_DENIED,
              row.getBoolean(1)
                  ? Text.of("sessions.of-superuser", id)
                  : Text.of("sessions.may-not-signal", id));
        }
      }
    }
  }

  /** Checks that the session is unchanged and terminates it, in a single statement. */
  @Override
  public boolean end(DatabaseSession session) throws SQLException {
    try (PreparedStatement end =
        connection.prepareStatement(
            """
            select pg_terminate_backend(pid) from pg_stat_activity
            where pid = ? and extract(epoch from backend_start)::text = ? and coalesce(xact_start, state_change, backend_start) = ?
              and datname = current_database()
            """)) {
      end.setLong(1, session.id());
      end.setString(2, session.origin());
      end.setObject(3, session.since().atOffset(ZoneOffset.UTC));
      ResultSet ended = end.executeQuery();
      return ended.next() && ended.getBoolean(1);
    }
  }
}
