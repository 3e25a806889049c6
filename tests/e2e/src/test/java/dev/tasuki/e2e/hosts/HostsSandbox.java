package dev.tasuki.e2e.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.ssh.HostLink;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Temporal, a starter and a worker whose runners lead to real OpenSSH servers. The runner {@code
 * hosts} has one host behind several links, and {@code fleet} has many hosts.
 */
final class HostsSandbox implements AutoCloseable {
  static final String TOKEN = "plum-wine-4711-at-dusk";
  static final String SENSITIVE = "barley-tea-0815-at-dawn";

  final SshHosts hosts;
  final SshHost web;
  final List<HostLink> links;
  final List<SshHost> fleet;
  final Sandbox sandbox;
  final Recovery runs;

  HostsSandbox(Path folder, int linkCount, int fleetSize) throws IOException {
    hosts = new SshHosts(folder.resolve("hosts"));
    // A worker takes each link for another host, and so logs in through all of them at once.
    web = hosts.start("web", "MaxStartups 100");
    links = Stream.generate(() -> hosts.newLink(web)).limit(linkCount).toList();
    fleet = IntStream.range(0, fleetSize).mapToObj(number -> hosts.start("app-" + number)).toList();
    // A test searches Temporal's database for the secret.
    sandbox =
        TestingTasuki.prepareWithOwnTemporal(
            SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")));
    runs = Recovery.watching(sandbox);
  }

  void startApplications() throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(hosts.key("token"), TOKEN), PosixFilePermissions.fromString("rw-------"));
    String runbooks = Json.write(List.of(writeRunbooks().toString()));
    sandbox.configure(yaml ->
        yaml.replace("runbooks: []", "runbooks: " + runbooks)
            + "runners:\n"
            + runner("hosts", links.stream().map(HostLink::address).toList())
            + runner("fleet", fleet.stream().map(SshHost::address).toList()));
    sandbox.startApplications();
  }

  private Path writeRunbooks() throws IOException {
    String append = ResourceText.of(HostsSandbox.class, "append-line.yaml");
    String probe =
        """
              probe: if test -s "$FILE"; then echo user=app; echo length=0; else echo happened=false; fi >>"$TASUKI_OUTPUT"
        """;
    Map<String, String> texts =
        Map.of(
            "append-line", append,
            "append-unlisted", append,
            "append-briefly", append.replace("timeout: 20m", "timeout: 20s"),
            "append-probed",
                append
                    .replace("      script:", probe + "      script:")
                    .replaceAll("(?s)\noutputs:.*", "\n"),
            "restart-in-waves", ResourceText.of(HostsSandbox.class, "restart-in-waves.yaml"));
    Path folder = Files.createDirectory(sandbox.folder().resolve("runbooks"));
    for (Map.Entry<String, String> text : texts.entrySet()) {
      Files.writeString(
          folder.resolve(text.getKey() + ".yaml"),
          text.getValue().replace("append-line", text.getKey()));
    }
    Files.writeString(
        folder.resolve("carry.yaml"), ResourceText.of(HostsSandbox.class, "carry.yaml"));
    Files.writeString(
        folder.resolve("carry-secrets.yaml"),
        ResourceText.of(HostsSandbox.class, "carry-secrets.yaml"));
    Path site = Files.createDirectory(folder.resolve("site"));
    Files.writeString(site.resolve("prod.tfvars"), SENSITIVE);
    Files.writeString(site.resolve("設定 1.yml"), "- approved\r\n");
    Files.setPosixFilePermissions(
        Files.writeString(site.resolve("deploy.sh"), "cat 設定*; echo scribble >'設定 1.yml'\n"),
        PosixFilePermissions.fromString("rwx------"));
    return folder;
  }

  private String runner(String name, List<String> addresses) {
    return """
      %s:
        ssh: { hosts: %s, known-hosts: "%s" }
        identities:
          deploy: { user: deploy, key: "file:%s", sudo: app }
          look: { user: look, key: "file:%s", reads: true }
        secrets: { token: "file:%s" }
        runbooks: [append-line, append-probed, append-briefly, restart-in-waves, carry, carry-secrets]
        targets: [%s]
    """
        .formatted(
            name,
            Json.write(addresses),
            hosts.knownHosts(),
            hosts.key("deploy"),
            hosts.key("look"),
            hosts.key("token"),
            sandbox.clusterName());
  }

  String begin(String runbook, Map<String, Object> parameters) {
    return ManualStart.execute(sandbox, runbook, parameters, "to try the hosts");
  }

  RunView awaitStandstill(String run) {
    return runs.await(
        run, "is held or ends", view -> !view.open().held().isEmpty() || view.state().ended());
  }

  HeldStep awaitHeld(String run) {
    RunView view = awaitStandstill(run);
    assertThat(view.open().held()).as("%s", view).hasSize(1);
    return view.open().held().getFirst();
  }

  RunView awaitDone(String run) {
    RunView view = awaitStandstill(run);
    assertThat(view.state()).as("%s", view).isEqualTo(RunState.DONE);
    return view;
  }

  void retry(String run, HeldStep held) {
    Recovery.done(runs.order(run, DemoPerson.HANAKO, held, WayOn.RETRY));
    var _ = runs.await(run, "goes on", view -> !view.open().held().contains(held));
  }

  /** Resets a run to the workflow task that first scheduled an activity of this type. */
  void resetBefore(String run, String activity) {
    String task =
        Json.read(temporal(run, "show", "--output", "json"), JsonNode.class)
            .path("events")
            .valueStream()
            .map(event -> event.path("activityTaskScheduledEventAttributes"))
            .filter(scheduled -> scheduled.at("/activityType/name").asText().equals(activity))
            .findFirst()
            .orElseThrow()
            .path("workflowTaskCompletedEventId")
            .asText();
    temporal(run, "reset", "--event-id", task, "--reason", "a test");
  }

  void terminate(String run) {
    temporal(run, "terminate", "--reason", "a test");
  }

  private String temporal(String run, String... arguments) {
    Path program = TestingTasuki.tools().fetch().temporal();
    List<String> command = new ArrayList<>(List.of(program.toString(), "workflow"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--address", sandbox.temporalAddress(), "--workflow-id", run));
    return ProgramOutput.of(command).ofSuccess();
  }

  static void await(String what, BooleanSupplier condition) {
    assertThat(Await.until(Duration.ofMinutes(2), condition)).as(what).isTrue();
  }

  @Override
  public void close() {
    sandbox.close();
    hosts.close();
  }
}
