package dev.tasuki.activities.database;

import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.values.message.Text;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The views in which an engine shows the work of the declared database. No value of a statement
 * gets past it.
 */
sealed interface StatementServer permits PostgresStatements, MysqlStatements {
  /** What the server has counted for one statement since its statistics were reset. */
  record Total(long calls, double seconds) {}

  /** A statement that runs now, and waits for no lock. */
  record Running(
      String execution, StatementShape shape, double seconds, String user, String address) {}

  /** Also makes the connection read-only, and limits the time of its statements. */
  static StatementServer of(DeclaredDatabase database, Connection connection) throws SQLException {
    return database.engine().equals("mysql")
        ? MysqlStatements.on(connection)
        : PostgresStatements.on(connection);
  }

  /** How many rows of each table were read without an index. */
  Map<String, Long> scannedRows() throws SQLException;

  /** By the server's id of each statement; empty if there is a {@link #blindSpot}. */
  Map<String, Total> totals() throws SQLException;

  Optional<StatementShape> shape(String id) throws SQLException;

  List<Running> running() throws SQLException;

  /** Names a setting without which the server shows less; empty if there is none. */
  Text blindSpot();
}
