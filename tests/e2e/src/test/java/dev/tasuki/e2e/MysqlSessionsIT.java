package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.database.ReadSessions;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OnlyInLongSuite
@Tag(LongSuite.CLUSTER)
final class MysqlSessionsIT extends DatabaseSessionCases {
  private static final String TABLES =
      """
      create database shop;
      create table shop.stock (id int primary key, note text);
      insert into shop.stock values (1, ''), (2, '');
      create database billing;
      create table billing.stock as select * from shop.stock;
      set global max_connections = 30;
      """;

  /** The procedure has the signature that RDS documents, and runs with its definer's privileges. */
  private static final String USERS =
      """
      create user probe identified by '%1$s', reader identified by '%1$s', admin identified by '%1$s', onrds identified by '%1$s';
      grant all on *.* to probe with grant option;
      grant process, select on *.* to reader, admin, onrds;
      create definer = probe procedure mysql.rds_kill(thread bigint) kill thread;
      grant execute on procedure mysql.rds_kill to onrds;
      """
          .formatted(LocalPostgres.PASSWORD);

  @AutoClose private static LocalMariadb server;

  MysqlSessionsIT() {
    super("mysql", "mariadb", server.port, "shop");
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    server = new LocalMariadb(folder, LocalMariadb.privileges() + TABLES + USERS);
    // The init file runs without a user, and so cannot grant a role.
    try (Connection connection =
            DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:" + server.port + "/?sslMode=disable",
                "probe",
                LocalPostgres.PASSWORD);
        Statement statement = connection.createStatement()) {
      statement.execute("create role ender");
      statement.execute("grant connection admin on *.* to ender");
      statement.execute("grant ender to admin");
      statement.execute("set default role ender for admin");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"admin", "onrds"})
  void thePrivilegeOrTheProcedureOfRdsEndsTheSessionOfAnotherUser(String login)
      throws SQLException {
    Connection holder = session("begin", UPDATE);
    var waiter = waiting(UPDATE);
    ReadSessions.Output found = await("Sessions that wait: 1");

    user = "reader";
    assertThatThrownBy(() -> preview(found))
        .hasMessageContaining("EXECUTE ON PROCEDURE mysql.rds_kill");
    user = login;
    assertThat(preview(found)).contains("ends the session");
    assertThat(holder.isValid(0)).isTrue();

    assertThat(end(found, () -> {})).isTrue();
    waiter.join();
    assertThat(holder.isValid(0)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"billing", ""})
  void aHolderFromOutsideTheDatabaseIsNamedButNotOffered(String connectedTo) throws SQLException {
    declare(connectedTo);
    var _ = session("begin", "update shop.stock set note = 'x' where id = 1");
    declare("shop");
    var _ = waiting(UPDATE);

    assertThat(await("holds it, but is not connected to this database").sessions()).isEmpty();
  }

  @Test
  void aScannedTableAndItsStatementAreNamed() throws SQLException {
    var _ =
        session(
            "create table customers (id int primary key, email text) select seq id, concat(seq, '@example.com') email from seq_1_to_200000");
    user = "reader";

    assertThat(findScans().table()).isEqualTo("customers");
  }

  @Test
  void theSettingThatHidesAHolderIsNamed(@TempDir Path folder) throws Exception {
    try (LocalMariadb blind = new LocalMariadb(folder, TABLES, false)) {
      DatabaseSessionCases on = new DatabaseSessionCases("mysql", "mariadb", blind.port, "shop") {};
      var _ = on.session("lock tables stock write");
      var _ = on.waiting(UPDATE);

      assertThat(on.await("performance_schema is off").cause()).isEqualTo("locks");
      assertThat(on.watch(Duration.ofSeconds(1)).evidence().english())
          .contains("performance_schema is off");
      on.disconnect();
    }
  }

  /** MariaDB lacks this table of MySQL, so the test creates it. */
  @Test
  void aSessionOfASystemAccountIsRefusedBeforeTheApproval() throws SQLException {
    Connection root =
        session(
            "create table mysql.global_grants as select user, host, 'BACKUP_ADMIN' priv from mysql.user where user = 'probe'");
    try (Statement statement = root.createStatement()) {
      try {
        var _ = session("begin", UPDATE);
        var _ = waiting(UPDATE);
        ReadSessions.Output found = await("Sessions that wait: 1");
        user = "admin";
        assertThat(preview(found)).contains("ends the session");

        statement.execute("update mysql.global_grants set priv = 'SYSTEM_USER'");
        assertThatThrownBy(() -> preview(found)).hasMessageContaining("account with SYSTEM_USER");
      } finally {
        statement.execute("drop table mysql.global_grants");
      }
    }
  }
}
