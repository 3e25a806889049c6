package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.NeedsAControlPlane;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.TemporalServer;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.slack.SlackUser;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The life of an installation of {@code tasuki init}, from the archive and without root. */
@OnlyInLongSuite
@ExtendWith(NeedsAControlPlane.class)
@Tag(LongSuite.TEMPORAL)
final class ServerIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final MarkdownPage MOVING = MarkdownPage.of("docs/operate/moving.md");
  private static final String RUNBOOK =
      """
      runbook: look
      title: Look at the nodes
      category: node
      owner: "@team"
      target: cluster
      parameters:
        linger: { type: bool, default: false, description: Whether it stays open }
      steps:
        - { id: nodes, action: kubernetes.list, with: { kind: Node }, evidence: The nodes }
        - { id: stay, when: params.linger, wait: 1h }
      """;

  @TempDir private Path folder;
  private Machine machine;

  @BeforeEach
  void makeTheMachine() throws Exception {
    machine = new Machine(Files.createDirectory(folder.resolve("machine")));
    machine.downloadRelease();
  }

  @Test
  void itReloadsConnectsSlackAndMovesToAnotherTemporal() throws Exception {
    KubernetesPrograms programs = OtherPrograms.fetch(ToolsCache::fetchKubernetes);
    Path temporal = OtherPrograms.fetch(ToolsCache::fetchPinnedTemporal);
    TemporalServer.Options own =
        new TemporalServer.Options(
            temporal,
            folder.resolve("own.db"),
            folder.resolve("own.log"),
            Ports.free(),
            Ports.free(),
            0);
    try (ControlPlane cluster = ControlPlane.start(programs, folder.resolve("cluster"));
        ChildProcess _ = TemporalServer.startBare(own);
        FakeSlack slack =
            FakeSlack.start(
                new FakeSlack.Options(
                    0,
                    "xoxb-1",
                    "T0TEAM",
                    "C0OPS",
                    "ops",
                    "unused",
                    List.of(new SlackUser("U0AIKO", "aiko")),
                    Clock.systemUTC()))) {
      var _ = cluster.nodes("node-", 1);
      machine.administer(cluster, programs.kubectl());
      machine.program("temporal", temporal);
      machine.called("temporal.example.com:7233", own.address());
      install();

      String ended;
      String open;
      ChildProcess server = serve();
      try {
        await("tasuki failures", "no Alertmanager was found");
        assertItReloads(server);
        connect(slack, server);
        ended = start("--watch");
        open = start("-p linger=true");
        await("tasuki audit --kind start --output json", open);
        assertItOutlivesMistakes(server, open);
        machine.type("tasuki freezes declare sale --reason 'winter sale'");
        assertThat(machine.type("tasuki incident open 'Checkout fails' --severity sev4"))
            .containsPattern("INC-\\d+-0001");
        machine.type(step(1));
        assertThat(machine.type(step(2))).contains("look", "Checkout fails");
      } finally {
        server.stop(PATIENCE);
      }
      move(ended, open);
    }
  }

  private void install() throws IOException {
    int port = Ports.free();
    machine.variable("TASUKI_SERVER", "http://localhost:" + port);
    // Without conda, so that the server takes Temporal from the PATH.
    machine.variable("PATH", machine.file("/bin") + ":/usr/bin:/bin");
    Files.writeString(
        Files.createDirectory(machine.file("/home/runbooks")).resolve("look.yaml"), RUNBOOK);
    // The context is in one file, and its cluster and user are in another.
    Path context =
        Files.writeString(
            machine.file("/home/context"),
            "contexts: [{ name: admin, context: { cluster: admin, user: admin } }]");
    machine.variable("KUBECONFIG", context + ":" + machine.file("/home/kubeconfig"));
    machine.handOver();
    machine.type(
        MarkdownPage.of("docs/start/production.md").blocks("sh").getFirst()
            + "tasuki init --yes --user aiko; tasuki allow node-replace --yes");
    edit(text ->
        text.replace("7233", "" + Ports.free())
            + "runbooks: [runbooks]\nshipped: []\nstarter: { port: %d, management-port: %d }\nworker: { management-port: %d }\n"
                .formatted(port, Ports.free(), Ports.free()));
  }

  private void assertItReloads(ChildProcess server) throws IOException {
    String plan = "tasuki plan node-replace -p node=node-0";
    await(plan, "TSK302");

    edit(text -> text.replace("shipped: []", "shipped: [node-replace]"));
    machine.type("tasuki token new alert:second --write --out second.token");

    await(plan, "ordon");
    await(
        "curl -si $TASUKI_SERVER/alerts/second -H \"Authorization: Bearer $(cat second.token)\" -d '{\"version\":\"4\",\"alerts\":[]}'",
        "HTTP/1.1 20");
    assertThat(starts(server)).isOne();
  }

  private void assertItOutlivesMistakes(ChildProcess server, String open) throws IOException {
    String good = Files.readString(machine.file("/home/tasuki.yml"));
    edit(text -> text + "freezes: [\n");
    // The remaining child is the shell that ends the server together with this test.
    List<ProcessHandle> parts =
        ProcessHandle.of(server.pid())
            .orElseThrow()
            .children()
            .filter(child -> child.children().findAny().isPresent())
            .toList();
    assertThat(parts).hasSize(2);
    parts.forEach(ProcessHandle::destroyForcibly);
    server.awaitReady(PATIENCE, () -> lines(server, "is started again") >= 2);
    await("tasuki runs --output json", open);

    edit(_ -> good.replace("starter.key", "statrer.key"));
    server.awaitReady(PATIENCE, () -> lines(server, "keep their last good settings") == 1);
    await("tasuki runs --output json", open);

    edit(_ -> good.replaceFirst("(temporal: .*127.0.0.1:)\\d+", "$1" + Ports.free()));
    server.awaitReady(PATIENCE, () -> starts(server) == 3);
    await("tasuki runs --output json", open);
  }

  private void connect(FakeSlack slack, ChildProcess server) {
    machine.type(
        "echo xoxb-1 >bot; echo %s >app; tasuki slack connect --bot-token-file bot --app-token-file app --channel C0OPS --slack-user U0AIKO --api %s"
            .formatted(slack.appToken(), slack.api()));
    server.awaitReady(PATIENCE, () -> starts(server) == 2);

    var _ = start("");
    assertThat(
            Await.until(PATIENCE, () -> slack.messages().toString().contains("Look at the nodes")))
        .isTrue();
  }

  private void move(String ended, String open) throws IOException {
    edit(text ->
        text.replaceFirst("(?m)^temporal:.*\n", machine.here(MOVING.blocks("yaml").getFirst())));
    assertThat(machine.type(step(3).lines().findFirst().orElseThrow()))
        .contains("added TasukiTags");
    ChildProcess server = serve();
    try {
      await(step(4), "winter sale");
      await("tasuki audit --kind restore --output json", open);
      assertThat(machine.type(step(4))).doesNotContain(ended);
      assertThat(machine.type("tasuki incident open 'Search fails' --severity sev4"))
          .containsPattern("INC-\\d+-0002");
      assertThat(
              machine.type(
                  "tasuki evidence export %s --out run.zip; tasuki evidence verify run.zip"
                      .formatted(ended)))
          .contains("from its start to its end");
      assertThat(EvidenceBundle.read(machine.file("/home/run.zip")).parts().values())
          .anyMatch(part -> new String(part, StandardCharsets.UTF_8).contains("\"node-"));
      assertThat(start("--watch")).isNotEqualTo(ended);
    } finally {
      server.stop(PATIENCE);
    }
  }

  private String start(String options) {
    String printed = machine.type("tasuki start look --mode diagnose " + options);
    return Pattern.compile("look:admin:\\w{10}")
        .matcher(printed)
        .results()
        .findFirst()
        .orElseThrow()
        .group();
  }

  private ChildProcess serve() {
    ChildProcess server = machine.start("tasuki server");
    return server.awaitReady(PATIENCE, () -> starts(server) == 1);
  }

  private static long starts(ChildProcess server) {
    return lines(server, "Tasuki runs at");
  }

  private static long lines(ChildProcess server, String words) {
    try {
      return Files.readAllLines(server.log()).stream().filter(line -> line.contains(words)).count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void await(String command, String words) {
    assertThat(Await.until(PATIENCE, () -> machine.attempt(command).text().contains(words)))
        .as(() -> words + " in " + machine.attempt(command).text())
        .isTrue();
  }

  private void edit(UnaryOperator<String> change) throws IOException {
    Path file = machine.file("/home/tasuki.yml");
    Files.writeString(file, change.apply(Files.readString(file)));
  }

  private static String step(int number) {
    return MOVING.section(number + ". ").blocks("sh").getFirst();
  }
}
