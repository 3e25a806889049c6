package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.probe.SqlProbe;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.systems.ProbeSettings.DatabaseTls;
import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.sandbox.process.ChildProcess;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The handler of {@code sql.probe} on a real MariaDB, whose users may do everything. */
@OnlyInKillMatrix
final class MysqlProbeIT {
  private static final String PASSWORD = "pass:word-of-mariadb";
  private static final int PORT = Ports.free();

  private static final String TABLES =
      """
      create database shop;
      create sequence shop.numbers nocache;
      use shop;
      """
          + ShownConfiguration.PROBE_TABLE.text();

  @TempDir static Path folder;
  private static ChildProcess server;

  private final ProbedDatabase on =
      new ProbedDatabase("mysql", PORT, folder.resolve("tls.crt"), "shop", PASSWORD);

  @BeforeAll
  static void start() throws Exception {
    Path tool =
        new ToolsCache(SharedSandbox.home(), System.getenv(), System.out::println, Locale.ENGLISH)
            .fetchMariadb();
    var _ = ServerCertificate.in(folder);
    Path log = folder.resolve("log");
    List<String> command =
        List.of(
            tool.resolve("mariadbd").toString(),
            "--no-defaults",
            "--user=" + System.getProperty("user.name"),
            "--datadir=" + Files.createDirectory(folder.resolve("data")),
            "--socket=socket",
            "--bind-address=127.0.0.1",
            "--port=" + PORT,
            "--skip-grant-tables",
            "--character-set-server=utf8mb4",
            "--innodb-log-file-size=4M",
            "--ssl-cert=" + folder.resolve("tls.crt"),
            "--ssl-key=" + folder.resolve("tls.key"),
            "--init-file=" + Files.writeString(folder.resolve("tables.sql"), TABLES));
    var libraries = new TreeMap<>(Map.of("LD_LIBRARY_PATH", tool.resolve("lib").toString()));
    server =
        ChildProcess.start(new ChildProcess.Launch("mariadb", command, libraries, log))
            .awaitReady(Duration.ofMinutes(3), () -> serves(log));
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static boolean serves(Path log) {
    try {
      return Files.readString(log, StandardCharsets.ISO_8859_1).contains("ready for connections");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void rowsAreBoundedText() {
    assertThat(on.ask("select null a, '障害' b, '%s' c".formatted(PASSWORD)).rows())
        .containsExactly(Map.of("a", "", "b", "障害", "c", "[secret]"));
    SqlProbe.Output many = on.ask("select repeat('x', 9000) x from seq_1_to_1000000000");
    assertThat(many.rows()).hasSize(20).allMatch(row -> row.getOrDefault("x", "").length() == 512);
    assertThat(many.truncated()).isTrue();
    assertThat(on.ask("select repeat('x', 9000000)").ok()).isFalse();
  }

  @Test
  void aQueryCannotWriteAndTheWriteOfTheProbeLeavesNoRow() {
    on.write = true;

    assertThat(on.ask("select nextval(numbers)").error()).contains("READ ONLY transaction");
    assertThat(on.ask("select 1").writable()).isTrue();

    assertThat(
            on.ask(
                    "select (select count(*) from tasuki_probe) a, next_not_cached_value b from numbers")
                .rows())
        .containsExactly(Map.of("a", "0", "b", "1"));
  }

  @Test
  void theServerItselfLimitsTheTimeOfAQuery() {
    assertThat(on.ask("select @@max_statement_time between 0.001 and 15 a").rows())
        .containsExactly(Map.of("a", "1"));
    on.timeout = Duration.ofSeconds(2);
    assertThat(on.ask("select sleep(600)").error()).containsPattern("max_statement_time|timed out");
  }

  @Test
  void nameAndAuthorityAreVerifiedUnlessTheConfigurationSaysOtherwise() {
    String encrypted =
        "select variable_value <> '' a from information_schema.session_status where variable_name = 'ssl_cipher'";
    assertThat(on.ask(encrypted).rows()).containsExactly(Map.of("a", "1"));
    on.host = "localhost";
    assertThat(on.ask(encrypted).error()).contains("localhost");
    on.host = "127.0.0.1";
    on.trusted = false;
    assertThat(on.ask(encrypted).error()).contains("certification path");
    on.tls = DatabaseTls.ENCRYPT;
    assertThat(on.ask(encrypted).rows()).containsExactly(Map.of("a", "1"));
    on.tls = DatabaseTls.NONE;
    assertThat(on.ask(encrypted).rows()).containsExactly(Map.of("a", "0"));
  }
}
