package dev.tasuki.activities.probe;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.outbound.BoundedSockets;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * Connects to a declared database as a probe would: to a checked address, and for a limited time.
 */
public record DatabaseConnections(AddressGuard guard, ProbeSecrets secrets) {
  private static final Duration OPEN = Duration.ofSeconds(10);

  /** The SQL states of a refused login and of a missing privilege. */
  private static final Pattern DENIED = Pattern.compile("28...|42501|42000");

  /** MySQL's code for a session of another user, which has no SQL state of its own. */
  private static final int NOT_OWNER = 1095;

  /** An operation on a database connection. */
  public interface Work<T> {
    T on(Connection connection) throws SQLException;
  }

  public <T> T with(DeclaredDatabase database, String reference, Attempt attempt, Work<T> work) {
    Properties login =
        SqlProbeHandler.login(reference, secrets.find(reference, database.access(), attempt));
    try (Connection connection =
        SqlEngine.valueOf(database.engine().toUpperCase(Locale.ROOT))
            .connect(
                database.host() + ":" + database.port(),
                database.database(),
                database.access(),
                login,
                new BoundedSockets(guard, database.host(), database.port(), OPEN))) {
      return work.on(connection);
    } catch (SQLException | IOException e) {
      boolean denied =
          e instanceof SQLException refusal
              && (DENIED.matcher(String.valueOf(refusal.getSQLState())).matches()
                  || refusal.getErrorCode() == NOT_OWNER);
      // Without its cause, whose message may quote the password.
      throw new RunbookException(
          denied ? RunbookError.TARGET_DENIED : RunbookError.TARGET_TRANSIENT,
          Text.of(
              "sessions.failed",
              database.name(),
              ProbeText.error(e, login.getProperty("password"))));
    }
  }
}
