package dev.tasuki.e2e.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.Cli;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.signature.HistoryKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tasuki in two regions, set up as docs/operate/standby.md says, and what its runs change. */
final class Regions implements AutoCloseable {
  /** One runbook for each repeat class. */
  static final List<String> CLASSES = List.of("safe", "token", "probe", "ask", "attach");

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  final Books books = new Books();
  final SshHost host;
  Side active;
  Side standby;
  private final Path root;
  private final SshHosts hosts;

  Regions(Path root) throws IOException {
    this.root = root;
    hosts = new SshHosts(Files.createDirectory(root.resolve("hosts")));
    host = hosts.start("app-1");
    active = new Side("tokyo", 1, root);
    standby = new Side("osaka", 2, root);
  }

  void start() throws IOException {
    Path runbooks = Files.createDirectory(root.resolve("runbooks"));
    for (String name : Stream.concat(CLASSES.stream(), Stream.of("fresh", "large")).toList()) {
      Files.writeString(
          runbooks.resolve(name + ".yaml"),
          Cluster.resource("runbooks/" + name + ".yaml", List.of()));
    }
    Files.createDirectory(root.resolve("witness"));
    String historyKey = HistoryKey.newText();
    Map<String, String> values =
        Map.of(
            "BOOKS", books.url(),
            "EXPIRES", LocalDate.now(ZoneOffset.UTC).plusDays(60).toString(),
            "HOST", host.address(),
            "KNOWN", hosts.knownHosts().toString(),
            "DEPLOY", hosts.key("deploy").toString());
    active.configure(standby, historyKey, values);
    standby.configure(active, historyKey, values);
    Cli.Said checked = active.administer("check");
    assertThat(checked.code()).as(checked.text()).isZero();
    connect();
    active.temporal.start();
    standby.temporal.start();
    join(active, standby);
    join(standby, active);
    operate(
        active,
        "namespace create --namespace tasuki --global --active-cluster tokyo"
            + " --cluster tokyo --cluster osaka --retention 72h");
    await(
        () -> "osaka does not know the namespace",
        () -> standby.temporal.replication().isPresent());
    for (Side side : List.of(active, standby)) {
      Cli.Said prepared = side.administer("setup");
      assertThat(prepared.code()).as(prepared.text()).isZero();
    }
    active.startTasuki();
    active.stopTasuki();
    active.startTasuki();
    standby.startTasuki();
  }

  private static void join(Side side, Side other) {
    operate(
        side,
        "cluster upsert --enable-connection --enable-replication --frontend-address "
            + other.temporal.link.address());
  }

  /** A cluster learns of the other's address a moment after it was told. */
  private static void operate(Side side, String words) {
    await(
        () -> side.temporal.operator(words).text(),
        () -> side.temporal.operator(words).code() == 0);
  }

  static void await(Supplier<String> otherwise, BooleanSupplier condition) {
    assertThat(Await.until(PATIENCE, condition)).as(otherwise).isTrue();
  }

  void awaitReplicated(String workflow) {
    await(
        () -> workflow + " is not replicated",
        () ->
            active.temporal.events(workflow) > 0
                && standby.temporal.events(workflow) == active.temporal.events(workflow));
  }

  /** Holds back Temporal's replication, and keeps the standby from the active side's journal. */
  void disconnect() throws IOException {
    for (Side side : List.of(active, standby)) {
      side.temporal.link.cut();
      side.lose("other");
    }
  }

  void connect() throws IOException {
    for (Side side : List.of(active, standby)) {
      side.temporal.link.restore();
      side.reach("witness", root.resolve("witness"));
      side.reach("other", (side.equals(active) ? standby : active).folder.resolve("stores"));
    }
  }

  /** Does once what a bucket's replication does all the time. */
  void copyPayloads(Side source, Side copy) throws IOException {
    Path from = source.folder.resolve("stores/evidence");
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path to = copy.folder.resolve("stores/evidence").resolve(from.relativize(file));
        if (!file.toString().endsWith(".part")) {
          Files.createDirectories(to.getParent());
          Files.copy(file, to, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  /** Returns the new failover version. The two sides change places. */
  long failOver() {
    Side next = standby;
    operate(next, "namespace update --namespace tasuki --active-cluster " + next.name());
    standby = active;
    active = next;
    return next.temporal.replication().orElseThrow().version();
  }

  void awaitStandbyKnows(long version) {
    await(
        () -> standby.name() + " has not heard of the failover",
        () -> standby.temporal.replication().filter(it -> it.version() == version).isPresent());
  }

  /** How often an entry was really written, at the API or on the host. */
  long effects(String entry) {
    return books.effects(entry) + host.read("/srv/" + entry).lines().count();
  }

  @Override
  public void close() throws IOException {
    active.close();
    standby.close();
    books.close();
    hosts.close();
  }
}
