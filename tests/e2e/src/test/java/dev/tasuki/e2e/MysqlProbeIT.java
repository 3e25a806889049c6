package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.probe.SqlProbe;
import dev.tasuki.configuration.systems.ProbeSettings.DatabaseTls;
import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The handler of {@code sql.probe} on a real MariaDB, whose users may do everything. */
@OnlyInLongSuite
@Tag(LongSuite.CLUSTER)
final class MysqlProbeIT {
  private static final String PASSWORD = "pass:word-of-mariadb";

  private static final String TABLES =
      """
      create database shop;
      create sequence shop.numbers nocache;
      use shop;
      """
          + ShownConfiguration.PROBE_TABLE.text();

  @TempDir static Path folder;
  @AutoClose private static LocalMariadb server;

  private ProbedDatabase on;

  @BeforeAll
  static void start() throws Exception {
    server = new LocalMariadb(folder, TABLES);
  }

  @BeforeEach
  void declare() {
    on = new ProbedDatabase("mysql", server.port, folder.resolve("tls.crt"), "shop", PASSWORD);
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
