package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.database.EndSessionsHandler;
import dev.tasuki.activities.database.ReadSessionsHandler;
import dev.tasuki.activities.database.ReadStatementsHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.probe.DatabaseConnections;
import dev.tasuki.activities.probe.ProbeSecrets;
import dev.tasuki.catalogue.database.EndSessions;
import dev.tasuki.catalogue.database.ReadSessions;
import dev.tasuki.catalogue.database.ReadStatements;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.configuration.systems.ProbeSettings;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.net.InetAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * What holds for the sessions of every engine. The server has the table stock, with the rows 1 and
 * 2, both in the declared database and in the database billing.
 */
abstract class DatabaseSessionCases {
  static final Duration PATIENCE = Duration.ofMinutes(1);
  static final String UPDATE = "update stock set note = 'hush' where id = 1";

  private final List<Connection> opened = new ArrayList<>();
  private DeclaredDatabase database;
  private final String url;
  private final KubernetesClients noClusters = new ConfiguredClusters(new TreeMap<>());
  String user = "probe";
  String client = "probe";

  private record Step(ActionCall call, Runnable beforeEach, Map<String, Object> lastProgress)
      implements Attempt {
    @Override
    public void fence() {
      beforeEach.run();
    }

    @Override
    public void progress(Map<String, Object> progress) {}

    @Override
    public void pause(Duration duration) {
      Await.pause(duration);
    }
  }

  DatabaseSessionCases(String engine, String driver, int port, String name) {
    url = "jdbc:%s://127.0.0.1:%d/".formatted(driver, port);
    database = declared(engine, port, name);
  }

  private static DeclaredDatabase declared(String engine, int port, String name) {
    return new DeclaredDatabase(
        "orders",
        engine,
        "127.0.0.1",
        port,
        name,
        "prod-a",
        List.of("shop"),
        "secret:env/DB",
        Optional.of("secret:env/DB"),
        Optional.empty(),
        ProbeSettings.DatabaseTls.NONE);
  }

  @AfterEach
  void disconnect() throws SQLException {
    for (Connection one : opened) {
      one.close();
    }
    user = "probe";
    assertThat(
            Await.until(
                PATIENCE,
                () ->
                    read(Duration.ZERO).summary().english().matches(".* has 0 of .* a session\\.")))
        .isTrue();
  }

  @Test
  void onlyTheHeadOfAQueueIsEndedAndOnlyOnce() throws SQLException {
    Connection bystander = session("begin", "update stock set note = 'x' where id = 2");
    Connection holder = session("begin", UPDATE);
    List<CompletableFuture<?>> waiters = List.of(waiting(UPDATE), waiting(UPDATE));
    ReadSessions.Output found = await("Sessions that wait: 2");

    assertThat(found.sessions()).hasSize(1);
    assertThat(read(Duration.ofHours(1)).cause()).as("a short wait is normal").isEmpty();
    assertThat(preview(found)).contains("ends the session").doesNotContain("hush");

    assertThat(end(found, () -> {})).isTrue();

    waiters.forEach(CompletableFuture::join);
    assertThat(holder.isValid(0)).isFalse();
    assertThat(
            Await.until(
                PATIENCE, () -> read(Duration.ZERO).summary().english().contains("has 3 of")))
        .isTrue();
    assertThat(end(found, () -> {})).isFalse();
    assertThat(bystander.isValid(0)).isTrue();
  }

  @Test
  void anOpenTransactionThatHoldsUpAMigrationIsNamedAndNotTheMigration() throws SQLException {
    Connection holder = session("begin", "select * from stock");
    CompletableFuture<?> migration = waiting("alter table stock add column warehouse int");
    var _ = await("Sessions that wait: 1");
    CompletableFuture<?> customer = waiting("select * from stock");

    assertThat(end(await("Sessions that wait: 2"), () -> {})).isTrue();

    CompletableFuture.allOf(migration, customer).join();
    assertThat(holder.isValid(0)).isFalse();
  }

  @Test
  void aSessionThatHasBegunAnotherTransactionIsSpared() throws SQLException {
    Connection holder = session("begin", UPDATE);
    CompletableFuture<?> waiter = waiting(UPDATE);
    ReadSessions.Output found = await("Sessions that wait: 1");
    assertThat(Await.until(PATIENCE, () -> read(Duration.ZERO).at().isAfter(found.at()))).isTrue();

    Runnable movesOn =
        () -> {
          execute(holder, "commit");
          waiter.join();
          execute(holder, "begin", UPDATE);
          var _ = await("no lasting lock");
        };

    assertThat(end(found, movesOn)).as("between the list and the request").isFalse();
    assertThat(end(found, () -> {})).as("before the list").isFalse();
    assertThat(holder.isValid(0)).isTrue();
  }

  @Test
  void neitherAnotherConnectionWithTheSameIdNorAnotherClusterNorAnotherServerIsHit()
      throws SQLException {
    Connection holder = session("begin", UPDATE);
    var _ = waiting(UPDATE);
    ReadSessions.Output found = await("Sessions that wait: 1");
    String earlier = found.sessions().getFirst().replaceFirst("-.*", "-000000000000");

    assertThat(
            ending()
                .act(
                    new EndSessions.Input("orders", List.of(earlier), found.at()),
                    step("prod-a", () -> {}))
                .changed())
        .isFalse();
    assertThatThrownBy(() -> ending().act(input(found), step("staging", () -> {})))
        .hasMessageContaining("of the cluster staging");
    assertThatThrownBy(() -> ending().act(input(found), step("prod-a", "elsewhere:1", () -> {})))
        .isInstanceOfSatisfying(
            RunbookException.class,
            e -> assertThat(e.error()).isEqualTo(RunbookError.APPROVAL_STALE));
    assertThat(holder.isValid(0)).isTrue();
  }

  @Test
  void idleSessionsAreEndedOnlyWhenTheServerIsNearlyFull() throws SQLException {
    Connection working = session("begin", UPDATE);
    int limit =
        Integer.parseInt(
            await("1 (0 idle").summary().english().replaceFirst(".* of its (\\d+) .*", "$1"));
    while (opened.size() < limit * 0.8) {
      var _ = session();
    }
    assertThat(read(Duration.ZERO).sessions()).isEmpty();
    while (opened.size() < limit * 0.9) {
      var _ = session();
    }

    assertThat(end(await("of them"), () -> {})).isTrue();

    assertThat(await("no lasting lock").cause()).isEmpty();
    assertThat(working.isValid(0)).isTrue();
  }

  @Test
  void aLockInAnotherDatabaseIsNeitherReportedNorEndedEvenByItsId() throws SQLException {
    String own = database.database();
    declare("billing");
    Connection holder = session("begin", UPDATE);
    var _ = waiting(UPDATE);
    ReadSessions.Output ofBilling = await("Sessions that wait: 1");
    declare(own);

    ReadSessions.Output found = read(Duration.ZERO);
    assertThat(found.cause()).isEmpty();
    assertThat(found.holders().english()).isEmpty();
    assertThat(preview(ofBilling)).contains("does not end the session");
    assertThat(end(ofBilling, () -> {})).isFalse();
    assertThat(holder.isValid(0)).isTrue();
  }

  @Test
  void aServerThatAnotherDatabaseFillsIsReportedWithoutSessionsToEnd() throws SQLException {
    var _ = session();
    int limit =
        Integer.parseInt(
            await("1 (1 idle").summary().english().replaceFirst(".* of its (\\d+) .*", "$1"));
    String own = database.database();
    declare("billing");
    while (opened.size() < limit * 0.9) {
      var _ = session();
    }
    declare(own);

    assertThat(await("not connected to this database").sessions()).isEmpty();
  }

  /**
   * Looks customers up in a table that has no index, until that is found. Afterwards, it must be
   * forgotten.
   */
  ReadStatements.Output findScans(String... settings) throws SQLException {
    Connection application = session(settings);
    AtomicBoolean goesOn = new AtomicBoolean(true);
    CompletableFuture<?> lookups =
        CompletableFuture.runAsync(
            () -> {
              while (goesOn.get()) {
                execute(
                    application,
                    "select id from customers where md5(md5(email)) = 'hush' /* hush */");
              }
            },
            task -> Thread.ofPlatform().daemon().start(task));
    ReadStatements.Output found;
    try {
      found = watchUntil(one -> one.cause().equals("scans"));
    } finally {
      goesOn.set(false);
    }
    lookups.join();
    assertThat(found.summary().english())
        .contains("the table customers", "where md5(md5(email)) = ?");
    assertThat(Json.write(found)).doesNotContain("hush");
    assertThat(watch(Duration.ofSeconds(1)).statement()).isEmpty();

    return found;
  }

  /** A busy machine needs the longest watch to end two statements. */
  private ReadStatements.Output watchUntil(Predicate<ReadStatements.Output> wanted) {
    List<ReadStatements.Output> seen = new ArrayList<>();
    var _ =
        Await.until(
            PATIENCE.multipliedBy(2),
            () -> {
              seen.add(watch(Duration.ofSeconds(seen.isEmpty() ? 2 : 5)));
              return wanted.test(seen.getLast());
            });
    assertThat(seen.getLast()).matches(wanted);
    return seen.getLast();
  }

  ReadStatements.Output watch(Duration span) {
    return new ReadStatementsHandler(
            Map.of("orders", database), DatabaseSessionCases::cluster, connections(), noClusters)
        .read(new ReadStatements.Input("", "shop", span), step("prod-a", () -> {}));
  }

  /** New sessions connect to this database, and the handlers take it for the declared one. */
  void declare(String name) {
    database = declared(database.engine(), database.port(), name);
  }

  String preview(ReadSessions.Output found) {
    return ending().look(input(found), step("prod-a", () -> {})).toString();
  }

  Connection session(String... statements) throws SQLException {
    Connection connection =
        DriverManager.getConnection(
            url + database.database() + "?sslMode=disable", client, LocalPostgres.PASSWORD);
    opened.add(connection);
    execute(connection, statements);
    return connection;
  }

  CompletableFuture<?> waiting(String statement) throws SQLException {
    Connection connection = session();
    return CompletableFuture.runAsync(
        () -> execute(connection, statement), task -> Thread.ofPlatform().daemon().start(task));
  }

  private static void execute(Connection connection, String... statements) {
    try (Statement statement = connection.createStatement()) {
      for (String one : statements) {
        statement.execute(one);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  ReadSessions.Output await(String words) {
    var _ = Await.until(PATIENCE, () -> read(Duration.ZERO).toString().contains(words));
    ReadSessions.Output found = read(Duration.ZERO);
    assertThat(found.toString()).contains(words);
    return found;
  }

  ReadSessions.Output read(Duration olderThan) {
    return new ReadSessionsHandler(
            Map.of("orders", database), DatabaseSessionCases::cluster, connections(), noClusters)
        .read(new ReadSessions.Input("", "shop", olderThan), step("prod-a", () -> {}));
  }

  boolean end(ReadSessions.Output found, Runnable beforeEach) {
    return ending().act(input(found), step("prod-a", beforeEach)).changed();
  }

  /** As it comes out of a history. */
  private static EndSessions.Input input(ReadSessions.Output found) {
    return Json.convert(
        Json.tree(new EndSessions.Input("orders", found.sessions(), found.at())),
        EndSessions.Input.class);
  }

  private EndSessionsHandler ending() {
    return new EndSessionsHandler(Map.of("orders", database), connections(), noClusters);
  }

  private DatabaseConnections connections() {
    return new DatabaseConnections(
        new AddressGuard(true, _ -> List.of(InetAddress.getLoopbackAddress())),
        new ProbeSecrets(
            Secrets.of(Map.of("DB", user + ":" + LocalPostgres.PASSWORD)), SdkCalls.NONE));
  }

  private static Target cluster(String name) {
    return new Target(name, "cluster", "", "", "test", "");
  }

  private Step step(String cluster, Runnable beforeEach) {
    return step(cluster, "127.0.0.1:" + database.port(), beforeEach);
  }

  private static Step step(String cluster, String approvedServer, Runnable beforeEach) {
    return new Step(
        new ActionCall(
            new TreeMap<>(),
            cluster(cluster),
            new RunReference("run", "run-1", "db-sessions-end"),
            Mode.EXECUTE,
            "end",
            1,
            1,
            Optional.of(new TreeMap<>(Map.of(EndSessions.SERVER, approvedServer))),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new Lineage(Optional.empty(), Instant.EPOCH),
            List.of()),
        beforeEach,
        Map.of());
  }
}
