package dev.tasuki.activities.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Stopwatch;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.BoundedSockets;
import dev.tasuki.catalogue.probe.SqlProbe.Input;
import dev.tasuki.catalogue.probe.SqlProbe.Output;
import dev.tasuki.configuration.outbound.Authorities;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Runs one statement in a read-only transaction. It commits nothing, not the row of {@code write}
 * either.
 */
public record SqlProbeHandler(ProbeHosts hosts, ProbeSecrets secrets)
    implements ReadingHandler<Input, Output> {
  private static final int MOST_ROWS = 20;
  private static final int MOST_COLUMNS = 100;

  /** Of all rows together, so that the answer needs no payload store. */
  private static final int MOST_CHARACTERS = 16_000;

  @Override
  public Output read(Input input, Attempt attempt) {
    SqlEngine engine = SqlEngine.valueOf(input.engine().toUpperCase(Locale.ROOT));
    String query = ReadingStatement.of(input.query(), engine);
    ProbeHosts.Probed host = hosts.allowed(input.host(), input.port());
    if (input.write() && host.entry().probeTable().isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("sql.no-table", input.host()));
    }
    // A file that cannot be read is a mistake here, and says nothing of the database.
    host.entry().certificateAuthority().ifPresent(Authorities::read);
    Properties login =
        login(input.credentials(), secrets.find(input.credentials(), host.entry(), attempt));
    String password = login.getProperty("password");
    Stopwatch watch = Stopwatch.createStarted();
    List<Map<String, String>> rows = new ArrayList<>();
    String server = "";
    String error = "";
    boolean truncated = false;
    try {
      BoundedSockets sockets = host.sockets(input.timeout());
      try (Connection connection =
              engine.connect(
                  input.host() + ":" + input.port(),
                  input.database(),
                  host.entry(),
                  login,
                  sockets);
          Statement statement = connection.createStatement()) {
        server = sockets.address().getAddress().getHostAddress();
        connection.setAutoCommit(false);
        engine.beginReading(statement);
        engine.limit(statement, sockets.left());
        truncated = readRows(statement, query, password, rows);
        connection.rollback();
        if (input.write()) {
          engine.limit(statement, sockets.left());
          write(connection, host.entry().probeTable().orElseThrow(), attempt.call().token());
          connection.rollback();
        }
      }
    } catch (RunbookException e) {
      throw e;
    } catch (SQLException | IOException | RuntimeException e) {
      // Drivers throw unchecked exceptions at what is not their protocol.
      error =
          watch.elapsed().compareTo(input.timeout()) < 0
              ? ProbeText.error(e, password)
              : ProbeText.TIMED_OUT;
    }
    return new Output(
        error.isEmpty(),
        error.isEmpty() && input.write(),
        watch.elapsed().toMillis(),
        server,
        rows,
        error,
        truncated);
  }

  /** Adds the first rows, and says whether there were more. */
  private static boolean readRows(
      Statement statement, String query, String password, List<Map<String, String>> rows)
      throws SQLException {
    statement.setEscapeProcessing(false);
    statement.setMaxRows(MOST_ROWS + 1);
    try (ResultSet result = statement.executeQuery(query)) {
      ResultSetMetaData columns = result.getMetaData();
      int characters = 0;
      while (result.next()) {
        Map<String, String> row = new TreeMap<>();
        for (int i = 1; i <= Math.min(columns.getColumnCount(), MOST_COLUMNS); i++) {
          String label = ProbeText.line(columns.getColumnLabel(i));
          row.put(
              label.isEmpty() || row.containsKey(label) ? label + "_" + i : label,
              ProbeText.of(
                  Objects.requireNonNullElse(result.getString(i), ""), password, ProbeText.LINE));
        }
        characters += row.toString().length();
        if (rows.size() == MOST_ROWS || characters > MOST_CHARACTERS) {
          AlterationLog.field(Alteration.Kind.INCOMPLETE, "rows");
          return true;
        }
        rows.add(AlterationLog.incompleteIf(columns.getColumnCount() > MOST_COLUMNS, row));
      }
      return false;
    }
  }

  private static void write(Connection connection, String table, String key) throws SQLException {
    try (PreparedStatement insert =
            connection.prepareStatement("insert into " + table + " (run) values (?)");
        PreparedStatement select =
            connection.prepareStatement("select run from " + table + " where run=?")) {
      insert.setString(1, key);
      insert.executeUpdate();
      select.setString(1, key);
      try (ResultSet found = select.executeQuery()) {
        if (!found.next()) {
          throw new SQLException("the row that was written cannot be read back");
        }
      }
    }
  }

  static Properties login(String reference, String secret) {
    List<String> parts =
        secret.stripLeading().startsWith("{") ? fields(secret) : List.of(secret.split(":", 2));
    if (parts.size() != 2 || parts.contains("")) {
      throw new RunbookException(
          RunbookError.SECRET_UNRESOLVED, Text.of("sql.bad-login", reference));
    }
    Properties login = new Properties();
    login.setProperty("user", parts.getFirst());
    login.setProperty("password", parts.getLast());
    return login;
  }

  private static List<String> fields(String secret) {
    try {
      JsonNode json = Json.mapper().readTree(secret);
      return List.of(json.path("username").asText(), json.path("password").asText());
    } catch (IOException e) {
      // Its message quotes the secret.
      return List.of();
    }
  }
}
