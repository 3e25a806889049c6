package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.database.ReadSessions;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PostgresSessionsIT extends DatabaseSessionCases {
  @AutoClose private static LocalPostgres server;

  PostgresSessionsIT() {
    super("postgres", "postgresql", server.port, "postgres");
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    server = new LocalPostgres(folder);
    server.execute("create database billing");
    for (String database : List.of("postgres", "billing")) {
      server.execute(
          database,
          "create table stock (id int primary key, note text); insert into stock values (1, ''), (2, '')");
    }
  }

  @Test
  void aScannedTableAndItsStatementAreNamedWithAndWithoutTheExtension() throws SQLException {
    server.execute(
        "create table customers as select id, id || '@example.com' email from generate_series(1, 300000) id; analyze customers");
    server.execute("create user watcher password '%s'".formatted(LocalPostgres.PASSWORD));
    user = "watcher";
    assertThatThrownBy(() -> watch(Duration.ofSeconds(1)))
        .hasMessageContaining("grant it pg_read_all_stats");
    server.execute("grant pg_read_all_stats to watcher");

    assertThat(findScans().evidence().english())
        .contains("pg_stat_statements is not available", "came from probe@");
    server.execute("create extension pg_stat_statements");
    // No sample sees this session, so only the extension can name its statement.
    assertThat(findScans("set track_activities = off").evidence().english())
        .doesNotContain("pg_stat_statements");
  }

  @Test
  void aMissingPrivilegeShowsInThePreview() throws SQLException {
    server.execute(
        "create user app superuser password '%1$s'; create user ender password '%1$s' in role pg_read_all_stats"
            .formatted(LocalPostgres.PASSWORD));
    client = "app";
    var _ = session("begin", UPDATE);
    var _ = waiting(UPDATE);
    ReadSessions.Output found = await("Sessions that wait: 1");
    user = "ender";

    assertThatThrownBy(() -> preview(found)).hasMessageContaining("belongs to a superuser");
    server.execute("alter user app nosuperuser");
    assertThatThrownBy(() -> preview(found)).hasMessageContaining("grant it pg_signal_backend");
    server.execute("grant pg_signal_backend to ender");
    assertThat(end(found, () -> {})).isTrue();
  }

  @Test
  void aStandbyThatWaitsForTheLeadersAdvisoryLockIsNoCause() throws SQLException {
    Connection leader = session("select pg_advisory_lock(1)");
    var _ = waiting("select pg_advisory_lock(1)");
    try (Statement statement = leader.createStatement()) {
      statement.execute(
          "do $$ begin while not exists (select from pg_locks where not granted) loop end loop; end $$");
    }

    assertThat(read(Duration.ZERO).cause()).isEmpty();
  }

  @Test
  void aLoginThatSeesNoOtherUsersIsNotToldThatAllIsWell() throws SQLException {
    server.execute("create user reader password '%s'".formatted(LocalPostgres.PASSWORD));
    var _ = session();
    user = "reader";
    assertThatThrownBy(() -> read(Duration.ZERO))
        .hasMessageContaining("grant it pg_read_all_stats");

    server.execute("grant pg_read_all_stats to reader");
    assertThat(read(Duration.ZERO).holders().english()).contains("probe@127.0.0.1");
  }
}
