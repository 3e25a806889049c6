package dev.tasuki.activities.database;

import dev.tasuki.values.message.Text;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The statistics of MariaDB and of MySQL 8 or later. */
record MysqlStatements(StatisticsQueries queries, boolean mariadb, boolean instrumented)
    implements StatementServer {
  private static final String SCANS =
      """
      select object_name, count_fetch from performance_schema.table_io_waits_summary_by_index_usage
      where object_schema = database() and index_name is null order by 2 desc limit 500
      """;

  private static final String TOTALS =
      """
      select digest, count_star, sum_timer_wait / 1e12 from performance_schema.events_statements_summary_by_digest
      where schema_name = database() and digest is not null order by 3 desc limit 2000
      """;

  private static final String SHAPE =
      """
      select left(digest_text, 8000) from performance_schema.events_statements_summary_by_digest
      where schema_name = database() and digest = ? and digest_text is not null
      """;

  /** MySQL has no id for one execution, and counts in whole seconds, so it may be one ahead. */
  private static final String RUNNING_IN_MYSQL =
      "select concat(id, ' ', crc32(info)), left(info, 2000), greatest(time - 1, 0), ";

  private static final String RUNNING_IN_MARIADB =
      "select query_id, left(info, 2000), time_ms / 1000, ";

  private static final String RUNNING =
      """
      user, regexp_replace(host, ':[0-9]+$', '') from information_schema.processlist
      where id <> connection_id() and command in ('Query', 'Execute') and info is not null
        and cast(db as binary) = cast(database() as binary) and coalesce(state, '') not like '%lock'
      order by time desc limit 15
      """;

  static MysqlStatements on(Connection connection) throws SQLException {
    StatisticsQueries queries = new StatisticsQueries(connection, StatementShape::ofMysql);
    boolean mariadb = connection.getMetaData().getDatabaseProductVersion().contains("MariaDB");
    queries.execute("set session transaction read only");
    queries.execute(mariadb ? "set max_statement_time = 3" : "set max_execution_time = 3000");
    // This fails without PROCESS, whereas the statements of other users would just be missing.
    queries.execute("select count(*) from information_schema.innodb_trx");
    return new MysqlStatements(
        queries,
        mariadb,
        queries.text("select 'on' from dual where @@performance_schema = 1").isPresent());
  }

  @Override
  public Map<String, Long> scannedRows() throws SQLException {
    return instrumented ? queries.counts(SCANS) : Map.of();
  }

  @Override
  public Map<String, Total> totals() throws SQLException {
    return instrumented ? queries.totals(TOTALS) : Map.of();
  }

  @Override
  public Optional<StatementShape> shape(String id) throws SQLException {
    return queries.shape(SHAPE, id);
  }

  @Override
  public List<Running> running() throws SQLException {
    return queries.running((mariadb ? RUNNING_IN_MARIADB : RUNNING_IN_MYSQL) + RUNNING);
  }

  @Override
  public Text blindSpot() {
    return instrumented ? Text.EMPTY : Text.of("statements.no-performance-schema");
  }
}
