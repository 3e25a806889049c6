package dev.tasuki.activities.database;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The statistics of PostgreSQL 10 or later.
 *
 * @param schema the quoted schema of pg_stat_statements, if that can be read
 */
record PostgresStatements(StatisticsQueries queries, Optional<String> schema)
    implements StatementServer {
  /** The SQL states of an extension that the server has not loaded, and of a missing privilege. */
  private static final Set<String> UNUSABLE = Set.of("55000", "42501");

  /** To scan a small table is the best plan. */
  private static final String SCANS =
      """
      select s.relname, s.seq_tup_read from pg_stat_user_tables s join pg_class c on c.oid = s.relid
      where greatest(s.n_live_tup, c.reltuples) >= 10000 order by 2 desc limit 500
      """;

  /** Version 1.8 of the extension has renamed the column of the time. */
  private static final String TOTALS =
      """
      select queryid::text, sum(calls),
        sum(coalesce(to_jsonb(s) ->> 'total_exec_time', to_jsonb(s) ->> 'total_time')::float8) / 1000
      from {schema}.pg_stat_statements(false) s join pg_database d on d.oid = s.dbid
      where d.datname = current_database() and queryid is not null group by 1 order by 3 desc limit 2000
      """;

  private static final String SHAPE =
      """
      select left(query, 8000) from {schema}.pg_stat_statements s join pg_database d on d.oid = s.dbid
      where d.datname = current_database() and queryid::text = ? and query is not null limit 1
      """;

  private static final String RUNNING =
      """
      select concat(pid, ' ', query_start), left(query, 2000), extract(epoch from clock_timestamp() - query_start),
        coalesce(usename, ''), coalesce(host(client_addr), '')
      from pg_stat_activity
      where backend_type = 'client backend' and state = 'active' and datname = current_database()
        and pid <> pg_backend_pid() and coalesce(wait_event_type, '') not in ('Lock', 'Client')
      order by query_start limit 15
      """;

  static PostgresStatements on(Connection connection) throws SQLException {
    StatisticsQueries queries = new StatisticsQueries(connection, StatementShape::ofPostgres);
    queries.execute(
        "set default_transaction_read_only = on; set statement_timeout = '3s'; set search_path = pg_catalog");
    if (queries.text("select 'yes' where pg_has_role('pg_read_all_stats', 'usage')").isEmpty()) {
      throw new RunbookException(RunbookError.TARGET_DENIED, Text.of("sessions.hidden"));
    }
    Optional<String> schema =
        queries.text(
            "select extnamespace::regnamespace::text from pg_extension where extname = 'pg_stat_statements'");
    return new PostgresStatements(
        queries, schema.isPresent() && isUsable(queries, schema.get()) ? schema : Optional.empty());
  }

  private static boolean isUsable(StatisticsQueries queries, String schema) throws SQLException {
    try {
      queries.execute("select 1 from " + schema + ".pg_stat_statements(false) limit 1");
      return true;
    } catch (SQLException e) {
      if (UNUSABLE.contains(String.valueOf(e.getSQLState()))) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public Map<String, Long> scannedRows() throws SQLException {
    return queries.counts(SCANS);
  }

  @Override
  public Map<String, Total> totals() throws SQLException {
    return schema.isEmpty() ? Map.of() : queries.totals(TOTALS.replace("{schema}", schema.get()));
  }

  @Override
  public Optional<StatementShape> shape(String id) throws SQLException {
    return queries.shape(SHAPE.replace("{schema}", schema.orElseThrow()), id);
  }

  @Override
  public List<Running> running() throws SQLException {
    return queries.running(RUNNING);
  }

  @Override
  public Text blindSpot() {
    return schema.isPresent() ? Text.EMPTY : Text.of("statements.no-extension");
  }
}
