package dev.tasuki.e2e;

import dev.tasuki.sandbox.process.ChildProcess;
import dev.tasuki.sandbox.process.Ports;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/**
 * A real PostgreSQL with TLS. Its one user may do everything, so that only Tasuki keeps a probe
 * from writing.
 */
final class LocalPostgres implements AutoCloseable {
  static final String PASSWORD = "pass:word-of-postgres";

  /** PostgreSQL refuses to run as root, and nobody else can read root's tools cache. */
  private static final String START =
      """
      set -e
      cd "$1"
      cp -RP "$2" tool
      export LD_LIBRARY_PATH="$1/tool/lib"
      chmod 600 tls.key
      as=
      if [ "$(id -u)" = 0 ]; then
        chown -hR 65534 .
        as="setpriv --reuid=65534 --regid=65534 --clear-groups"
      fi
      $as tool/bin/initdb -D data -U probe --pwfile password -A scram-sha-256 -E UTF8 --no-locale --no-sync
      exec $as tool/bin/postgres -D data -h 127.0.0.1 -p "$3" -k '' -F -l -c jit=off \\
        -c ssl_cert_file=../tls.crt -c ssl_key_file=../tls.key
      """;

  final int port = Ports.free();
  final Path certificate;
  private final ChildProcess process;

  LocalPostgres(Path folder) throws IOException, InterruptedException, GeneralSecurityException {
    Path tool =
        new ToolsCache(SharedSandbox.home(), System.getenv(), System.out::println, Locale.ENGLISH)
            .fetchPostgresql();
    var _ = ServerCertificate.in(folder);
    certificate = folder.resolve("tls.crt");
    Files.writeString(folder.resolve("password"), PASSWORD);
    process =
        ChildProcess.start(
                new ChildProcess.Launch(
                    "postgres",
                    List.of(
                        "sh",
                        "-c",
                        START,
                        "sh",
                        folder.toString(),
                        tool.toString(),
                        Integer.toString(port)),
                    new TreeMap<>(),
                    folder.resolve("log")))
            .awaitReady(Duration.ofMinutes(3), this::ready);
  }

  private boolean ready() {
    try {
      execute("select 1");
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  void execute(String sql) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres", "probe", PASSWORD);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public void close() {
    process.stop(Duration.ofSeconds(20));
  }
}
