package dev.tasuki.e2e;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.process.PostgresServer;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Locale;

/**
 * A real PostgreSQL with TLS. Its one user may do everything, so that only Tasuki keeps a probe
 * from writing.
 */
final class LocalPostgres implements AutoCloseable {
  static final String PASSWORD = "pass:word-of-postgres";

  final int port = Ports.free();
  final Path certificate;
  private final ChildProcess process;

  LocalPostgres(Path folder) throws IOException, InterruptedException, GeneralSecurityException {
    Path tool =
        new ToolsCache(TestingTasuki.home(), System.getenv(), System.out::println, Locale.ENGLISH)
            .fetchPostgresql();
    var _ = ServerCertificate.in(folder);
    certificate = folder.resolve("tls.crt");
    process =
        PostgresServer.start(
            tool,
            folder,
            port,
            PASSWORD,
            "alter system set shared_preload_libraries = pg_stat_statements");
  }

  void execute(String sql) throws SQLException {
    execute("postgres", sql);
  }

  void execute(String database, String sql) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/" + database, "probe", PASSWORD);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public void close() {
    process.stop(Duration.ofSeconds(20));
  }
}
