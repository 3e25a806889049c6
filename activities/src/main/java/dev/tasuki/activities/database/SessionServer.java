package dev.tasuki.activities.database;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.values.message.Text;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/** The statements by which an engine lists and ends sessions. */
sealed interface SessionServer permits PostgresSessions, MysqlSessions {
  /**
   * The sessions of other clients, in all databases of the server.
   *
   * @param at by the server's clock, and not before any of their times
   * @param limit the most connections that the server takes from applications
   * @param blindSpot names a setting that hides the holders of locks; empty if there is none
   */
  record Listed(Instant at, long limit, List<DatabaseSession> sessions, Text blindSpot) {}

  static SessionServer of(DeclaredDatabase database, Connection connection, Attempt attempt) {
    return database.engine().equals("mysql")
        ? new MysqlSessions(connection, attempt)
        : new PostgresSessions(connection);
  }

  Listed list() throws SQLException;

  /** Fails, and names the missing privilege, unless this login may end them all. It ends none. */
  void checkMayEnd(List<DatabaseSession> sessions) throws SQLException;

  /** False if it has ended or moved on since this connection listed it. */
  boolean end(DatabaseSession session) throws SQLException;
}
