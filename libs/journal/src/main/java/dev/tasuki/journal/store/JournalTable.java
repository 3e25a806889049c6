package dev.tasuki.journal.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.JournalStore;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A table of PostgreSQL, which its owner makes. Writers need no right but SELECT and INSERT. */
final class JournalTable implements JournalStore {
  private final JournalSettings.InPostgresql at;
  private final Secrets secrets;
  private @Nullable Connection connection;

  JournalTable(JournalSettings.InPostgresql at, Secrets secrets) {
    this.at = at;
    this.secrets = secrets;
  }

  @Override
  public boolean create(String name, byte[] content) throws IOException {
    return first(
            "insert into tasuki_journal (name, content) values (?, ?) on conflict (name) do nothing returning name",
            name,
            content)
        .isPresent();
  }

  @Override
  public Optional<byte[]> read(String name) throws IOException {
    return first("select content from tasuki_journal where name = ?", name);
  }

  @Override
  public long lastSegment() throws IOException {
    return first(
            "select name from tasuki_journal where name ~ ? order by name desc limit 1",
            "^" + JournalNames.SEGMENT.pattern() + "$")
        .map(name -> JournalNames.numberOf(new String(name, UTF_8)))
        .orElse(0L);
  }

  /** The first column of the first row. After any failure the next call connects anew. */
  private synchronized Optional<byte[]> first(String sql, Object... values) throws IOException {
    try (PreparedStatement statement = connected().prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next() ? Optional.ofNullable(rows.getBytes(1)) : Optional.empty();
      }
    } catch (SQLException e) {
      close();
      throw new IOException("PostgreSQL: " + e.getMessage(), e);
    }
  }

  private Connection connected() throws SQLException {
    if (connection == null) {
      Properties settings = new Properties();
      settings.setProperty("user", at.user());
      settings.setProperty("password", secrets.find(at.password()));
      settings.setProperty("sslmode", "verify-full");
      settings.setProperty("connectTimeout", "5");
      settings.setProperty("socketTimeout", "10");
      settings.setProperty("logServerErrorDetail", "false");
      settings.setProperty("ApplicationName", "tasuki-journal");
      connection = DriverManager.getConnection(at.url(), settings);
    }
    return connection;
  }

  @Override
  public synchronized void close() {
    try (Connection _ = connection) {
      connection = null;
    } catch (SQLException e) {
      LoggerFactory.getLogger(JournalTable.class)
          .warn("a connection to PostgreSQL did not close: {}", e.getMessage());
    }
  }
}
