package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.catalogue.probe.SqlProbe;
import dev.tasuki.configuration.systems.ProbeSettings.DatabaseTls;
import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.processes.Await;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The handler of {@code sql.probe} on a real PostgreSQL. */
final class SqlProbeIT {
  @AutoClose private static LocalPostgres postgres;

  private ProbedDatabase on;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    postgres = new LocalPostgres(folder);
    postgres.execute(ShownConfiguration.PROBE_TABLE.text());
    postgres.execute(
        """
        create table orders as select 1 id;
        create sequence numbers;
        create function wipe() returns int language sql as 'delete from orders returning id';
        create function reopen() returns text language sql as $$select set_config('transaction_read_only', null, true)$$
        """);
  }

  @BeforeEach
  void reset() {
    on =
        new ProbedDatabase(
            "postgres", postgres.port, postgres.certificate, "postgres", LocalPostgres.PASSWORD);
  }

  private SqlProbe.Output probe(String query) {
    return on.ask(query);
  }

  private void assertUnchanged() {
    assertThat(
            probe(
                    "select (select count(*) from orders) a, (select count(*) from tasuki_probe) b, is_called c from numbers")
                .rows())
        .containsExactly(Map.of("a", "1", "b", "0", "c", "f"));
  }

  @Test
  void rowsAreBoundedText() {
    assertThat(
            probe(
                "select null a, 2 a, chr(27) || '障害' b, '%s' c;".formatted(LocalPostgres.PASSWORD)))
        .extracting("ok", "server", "truncated", "rows")
        .containsExactly(
            true,
            "127.0.0.1",
            false,
            List.of(Map.of("a", "", "a_2", "2", "b", "障害", "c", "[secret]")));
    SqlProbe.Output many = probe("select generate_series(1, 1000000000), repeat('x', 9000) x");
    assertThat(many.rows()).hasSize(20).allMatch(row -> row.getOrDefault("x", "").length() == 512);
    assertThat(many.truncated()).isTrue();
    assertThat(probe("select repeat('x', 9000000)").ok()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "delete from orders",
        "commit",
        "select 1; commit; delete from orders; commit",
        "select E'\\''; end; delete from orders; --'",
        "do 'begin commit end'",
        "call wipe()",
        "set transaction read write",
        "select set_config('transaction_read_only', 'off', true)",
        "select pg_terminate_backend(pg_backend_pid())"
      })
  void whatCouldLeaveTheTransactionIsNotSent(String query) {
    Throwable thrown = catchThrowable(() -> probe(query));
    assertUnchanged();
    assertThat(thrown).hasMessageContaining("was not sent");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "with gone as (delete from orders returning id) select * from gone",
        "select wipe()",
        "select nextval('numbers')",
        "explain analyze delete from orders",
        "select 1 into other"
      })
  void aWriteWithinAQueryIsRefusedByTheDatabaseEvenWithWrite(String query) {
    on.write = true;
    assertThat(probe(query).error()).contains("read-only transaction");
    assertUnchanged();
  }

  @Test
  void whatAFunctionWritesAfterEndingReadOnlyIsRolledBack() {
    var _ = probe("select reopen(), wipe()");
    assertUnchanged();
  }

  @Test
  void aWriteLeavesNoRowAndTellsAReadOnlyDatabase() throws SQLException {
    on.write = true;
    assertThat(probe("select 1").writable()).isTrue();
    assertUnchanged();
    postgres.execute("create database replica template postgres");
    postgres.execute("alter database replica set default_transaction_read_only = on");
    on.database = "replica";
    assertThat(probe("select 1 a"))
        .extracting("ok", "writable", "rows")
        .containsExactly(false, false, List.of(Map.of("a", "1")));
  }

  @Test
  void aSlowQueryEndsOnTheServerToo() {
    on.timeout = Duration.ofSeconds(3);
    assertThat(probe("select pg_sleep(600)").error())
        .containsPattern("statement timeout|timed out");
    on.timeout = ProbedDatabase.AMPLE;
    assertThat(
            Await.until(
                Duration.ofMinutes(1),
                () ->
                    probe("select count(*) from pg_stat_activity where wait_event = 'PgSleep'")
                        .rows()
                        .equals(List.of(Map.of("count", "0")))))
        .isTrue();
  }

  @Test
  void nameAndAuthorityAreVerifiedUnlessTheConfigurationSaysOtherwise() {
    String encrypted = "select ssl from pg_stat_ssl where pid = pg_backend_pid()";
    on.host = "localhost";
    assertThat(probe(encrypted).error()).contains("could not be verified");
    on.host = "127.0.0.1";
    on.trusted = false;
    assertThat(probe(encrypted).error()).contains("certification path");
    on.tls = DatabaseTls.ENCRYPT;
    assertThat(probe(encrypted).rows()).containsExactly(Map.of("ssl", "t"));
    on.tls = DatabaseTls.NONE;
    assertThat(probe(encrypted).rows()).containsExactly(Map.of("ssl", "f"));
  }

  @Test
  void aWrongPasswordIsAnAnswerAndABrokenSecretIsNotQuoted() {
    on.login += "2";
    assertThat(probe("select 1").error()).contains("authentication failed");
    on.login = "{\"password\": " + LocalPostgres.PASSWORD;
    assertThatThrownBy(() -> probe("select 1"))
        .hasNoCause()
        .hasMessageContaining("is no login")
        .hasMessageNotContaining(LocalPostgres.PASSWORD);
  }
}
