package dev.tasuki.activities.database;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.values.message.Text;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The sessions of MariaDB and of MySQL 8 or later. They give an id to no second connection until
 * they restart, and a restart also ends the connection that has listed it.
 */
record MysqlSessions(Connection connection, Attempt attempt) implements SessionServer {
  private static final int UNKNOWN_THREAD = 1094;

  /** InnoDB renews its list of transactions only if nobody has read it for 0.1 s. */
  private static final Duration UNTIL_RENEWED = Duration.ofMillis(120);

  private static final String SESSIONS =
      """
      select p.id, concat(p.host, ' ', coalesce(t.trx_started, '')), p.user, p.host, coalesce(left(p.info, 200), ''),
             coalesce(unix_timestamp(t.trx_started), unix_timestamp() - p.time), p.command = 'Sleep' and t.trx_id is null,
             t.trx_state = 'LOCK WAIT' or p.state like 'Waiting for table % lock', cast(p.db as binary) = cast(database() as binary)
      from information_schema.processlist p left join information_schema.innodb_trx t on t.trx_mysql_thread_id = p.id
      where p.id <> connection_id() and p.command in ('Sleep', 'Query', 'Execute', 'Prepare')
        and p.user not in ('system user', 'event_scheduler', 'rdsadmin')
      """;

  private static final String ROW_WAITS_OF_MARIADB =
      """
      select r.trx_mysql_thread_id, b.trx_mysql_thread_id from information_schema.innodb_lock_waits w
      join information_schema.innodb_trx r on r.trx_id = w.requesting_trx_id
      join information_schema.innodb_trx b on b.trx_id = w.blocking_trx_id
      where b.trx_state <> 'LOCK WAIT' and b.trx_id <> 0
      """;

  private static final String ROW_WAITS_OF_MYSQL =
      """
      select r.trx_mysql_thread_id, b.trx_mysql_thread_id from performance_schema.data_lock_waits w
      join information_schema.innodb_trx r on r.trx_id = w.requesting_engine_transaction_id
      join information_schema.innodb_trx b on b.trx_id = w.blocking_engine_transaction_id
      where b.trx_state <> 'LOCK WAIT'
      """;

  /** Only pairs of kinds that exclude each other: a reader does not block a writer. */
  private static final String TABLE_WAITS =
      """
      select r.processlist_id, b.processlist_id from performance_schema.metadata_locks w
      join performance_schema.metadata_locks h using (object_type, object_schema, object_name)
      join performance_schema.threads r on r.thread_id = w.owner_thread_id
      join performance_schema.threads b on b.thread_id = h.owner_thread_id
      where object_type = 'TABLE' and w.lock_status = 'PENDING' and h.lock_status = 'GRANTED' and r.thread_id <> b.thread_id
        and (w.lock_type in ('EXCLUSIVE', 'SHARED_NO_READ_WRITE') or h.lock_type in ('EXCLUSIVE', 'SHARED_NO_READ_WRITE')
             or w.lock_type = 'SHARED_WRITE' and h.lock_type in ('SHARED_NO_WRITE', 'SHARED_READ_ONLY'))
      """;

  @Override
  public Listed list() throws SQLException {
    attempt.pause(UNTIL_RENEWED);
    try (Statement statement = connection.createStatement()) {
      // InnoDB gives its times in this zone, whatever the session's is.
      statement.execute("set time_zone = 'SYSTEM'");
      Map<Long, List<Long>> blockers = new HashMap<>();
      boolean mariadb = connection.getMetaData().getDatabaseProductVersion().contains("MariaDB");
      boolean instrumented = number(statement, "@@performance_schema") == 1;
      if (mariadb || instrumented) {
        addWaits(
            statement.executeQuery(mariadb ? ROW_WAITS_OF_MARIADB : ROW_WAITS_OF_MYSQL), blockers);
      }
      if (instrumented) {
        addWaits(statement.executeQuery(TABLE_WAITS), blockers);
      }
      List<DatabaseSession> sessions = sessions(statement.executeQuery(SESSIONS), blockers);
      return new Listed(
          Instant.ofEpochSecond(number(statement, "unix_timestamp()")),
          number(statement, "@@max_connections"),
          sessions,
          instrumented ? Text.EMPTY : Text.of("sessions.no-performance-schema"));
    }
  }

  @Override
  public void checkMayEnd(List<DatabaseSession> sessions) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (DatabaseSession session : sessions) {
        var _ = new MysqlKill(statement).sqlFor(session);
      }
    }
  }

  @Override
  public boolean end(DatabaseSession session) throws SQLException {
    // An idle one that has moved on shows that by its time alone.
    if (!session.idle()) {
      attempt.pause(UNTIL_RENEWED);
    }
    try (Statement statement = connection.createStatement()) {
      String kill = new MysqlKill(statement).sqlFor(session);
      // The server counts in whole seconds.
      Instant latest = session.since().plusSeconds(1);
      if (sessions(statement.executeQuery(SESSIONS + " and p.id = " + session.id()), Map.of())
          .stream()
          .noneMatch(now ->
              now.own() && now.key().equals(session.key()) && !now.since().isAfter(latest))) {
        return false;
      }
      statement.execute(kill);
      return true;
    } catch (SQLException e) {
      if (e.getErrorCode() == UNKNOWN_THREAD) {
        return false;
      }
      throw e;
    }
  }

  private static List<DatabaseSession> sessions(ResultSet row, Map<Long, List<Long>> blockers)
      throws SQLException {
    List<DatabaseSession> sessions = new ArrayList<>();
    while (row.next()) {
      sessions.add(
          new DatabaseSession(
              row.getLong(1),
              row.getString(2),
              row.getBoolean(9),
              row.getString(3),
              row.getString(4).replaceFirst(":\\d+$", ""),
              row.getString(5),
              Instant.ofEpochSecond(row.getLong(6)),
              row.getBoolean(7),
              row.getBoolean(8),
              blockers.getOrDefault(row.getLong(1), List.of())));
    }
    return sessions;
  }

  private static void addWaits(ResultSet row, Map<Long, List<Long>> blockers) throws SQLException {
    while (row.next()) {
      blockers.computeIfAbsent(row.getLong(1), _ -> new ArrayList<>()).add(row.getLong(2));
    }
  }

  private static long number(Statement statement, String expression) throws SQLException {
    ResultSet row = statement.executeQuery("select " + expression);
    row.next();
    return row.getLong(1);
  }
}
