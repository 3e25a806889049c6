package dev.tasuki.e2e;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A real MariaDB with TLS, whose users may do everything until {@code flush privileges}. */
final class LocalMariadb implements AutoCloseable {
  final int port = Ports.free();
  private final ChildProcess server;

  LocalMariadb(Path folder, String tables) throws Exception {
    this(folder, tables, true);
  }

  LocalMariadb(Path folder, String tables, boolean performanceSchema) throws Exception {
    Path tool = tool();
    var _ = ServerCertificate.in(folder);
    Path log = folder.resolve("log");
    List<String> command =
        List.of(
            tool.resolve("mariadbd").toString(),
            "--no-defaults",
            "--user=" + System.getProperty("user.name"),
            "--datadir="
                + Files.createDirectories(folder.resolve("data/performance_schema")).getParent(),
            "--socket=socket",
            "--bind-address=127.0.0.1",
            "--port=" + port,
            "--skip-grant-tables",
            "--performance-schema=" + (performanceSchema ? "ON" : "OFF"),
            "--performance-schema-instrument=wait/lock/metadata/sql/mdl=ON",
            "--character-set-server=utf8mb4",
            "--innodb-log-file-size=4M",
            "--ssl-cert=" + folder.resolve("tls.crt"),
            "--ssl-key=" + folder.resolve("tls.key"),
            "--init-file=" + Files.writeString(folder.resolve("tables.sql"), tables));
    var libraries = new TreeMap<>(Map.of("LD_LIBRARY_PATH", tool.resolve("lib").toString()));
    server =
        ChildProcess.start(new ChildProcess.Launch("mariadb", command, libraries, log))
            .awaitReady(Duration.ofMinutes(3), () -> serves(log));
  }

  private static Path tool() {
    return TestTools.fetchMariadb(
        new ToolsCache(TestingTasuki.home(), System.getenv(), System.out::println, Locale.ENGLISH));
  }

  /** The statements that create the server's own tables, and make it check privileges. */
  static String privileges() throws IOException {
    Path share = tool().resolve("mariadbd").toRealPath().resolveSibling("../share");
    Path script =
        Stream.of(
                "mysql/mysql_system_tables.sql",
                "mariadb/mysql_system_tables.sql",
                "mariadb/mariadb_system_tables.sql")
            .map(share::resolve)
            .filter(Files::exists)
            .findFirst()
            .orElseThrow(
                () -> new IOException("the script for the system tables is not in " + share));
    return "create database mysql;\nuse mysql;\n"
        + Files.readString(script)
        + "\nflush privileges;\n";
  }

  private static boolean serves(Path log) {
    try {
      return Files.readString(log, StandardCharsets.ISO_8859_1).contains("ready for connections");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
