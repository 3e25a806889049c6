package dev.tasuki.e2e;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Duration;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.journal.store.SharedJournal;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.slack.SlackUser;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.testing.PluginJars;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.namespace.sharing.SharingCheckup;
import dev.tasuki.workflows.namespace.sharing.SharingWatch;
import io.temporal.api.workflowservice.v1.RegisterNamespaceRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a team runs before its first runbook: {@code tasuki setup} and {@code tasuki doctor}. */
@WithSandbox
@Tag(LongSuite.UPGRADE)
final class DoctorIT {
  private static final String TOKEN = "xoxb-of-this-test";
  private static final long THREE_DAYS = 3L * 24 * 60 * 60;

  @TempDir Path folder;

  private static void makeNamespace(Sandbox sandbox, String name) {
    try (Frontend temporal = new Frontend(sandbox)) {
      var _ =
          temporal
              .client()
              .getWorkflowServiceStubs()
              .blockingStub()
              .registerNamespace(
                  RegisterNamespaceRequest.newBuilder()
                      .setNamespace(name)
                      .setWorkflowExecutionRetentionPeriod(
                          Duration.newBuilder().setSeconds(THREE_DAYS))
                      .build());
    }
  }

  private Path file(String name, String text, String permissions) throws IOException {
    Path file = Files.writeString(folder.resolve(name), text);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }

  private static Cli.Said doctor(Path configuration) {
    return Cli.run(List.of("doctor", "--config", configuration.toString()));
  }

  @Test
  void nothingIsWrongWithTheSandboxsOwnFileThoughItsAwsCannotSimulateRights(Sandbox sandbox) {
    Cli.Said said = doctor(sandbox.configuration());
    assertThat(said.text()).endsWith("No problems were found, but 2 items could not be checked.\n");
    assertThat(said.text()).doesNotContain("Warnings:");
    assertThat(said.code()).isZero();
  }

  @Test
  void inAPodOfAConfiguredClusterItWarnsAndStillPasses(Sandbox sandbox) {
    JsonNode pod = sandbox.kubernetes().pods().getFirst().path("metadata");

    Cli.Said said =
        Cli.run(
            List.of("doctor", "--only", "worker", "--config", sandbox.configuration().toString()),
            Map.of(
                "TASUKI_POD_NAME", pod.path("name").asText(),
                "TASUKI_POD_NAMESPACE", pod.path("namespace").asText(),
                "TASUKI_POD_UID", pod.path("uid").asText()));

    assertThat(said.text())
        .containsPattern("Warnings:\n  clusters.\\S+: Tasuki itself runs in .* node-replace")
        .contains("docs/operate/standby.md");
    assertThat(said.code()).isZero();
  }

  @Test
  void aProcessWithAnotherJournalAndFreezeIsNamedByHealthAndDoctorUntilItIsPutRight(Sandbox sandbox)
      throws IOException {
    TasukiConfiguration same = read(sandbox.configuration());
    Path journal = ((JournalSettings.InFolder) same.journal().orElseThrow().location()).folder();
    PluginJars.ofContracts(folder.resolve("flags.jar"), PluginJars.contract("flags.set"));
    Path other = sandbox.configuration().resolveSibling("other.yml");
    Files.writeString(
        other,
        Files.readString(sandbox.configuration())
                .replace(
                    Json.write(journal.toString()),
                    Json.write(Files.createDirectory(folder.resolve("journal")).toString()))
            + "plugins: { folder: %s }\n".formatted(Json.write(folder.toString()))
            + "freezes: { past: { from: 2020-01-01T00:00:00Z, until: 2020-01-02T00:00:00Z } }\n");
    List<Integer> ports = List.of(same.worker().managementPort(), same.starter().managementPort());
    try (Frontend temporal = new Frontend(sandbox)) {
      try (SharingWatch stranger = join(read(other), temporal)) {
        await(() ->
            stranger.differences().stream()
                .map(Diagnosis::part)
                .toList()
                .equals(List.of("journal", "freezes", "actions")));
        for (int port : ports) {
          await(() -> health(port).matches(".*journal: [^\"]*worker@[^\"]*:1,.*freezes: .*"));
        }
        assertThat(doctor(sandbox.configuration()).text().lines())
            .anyMatch(line -> line.matches("  journal: .* not shared with worker@.*:1, .*"))
            .anyMatch(line -> line.matches("  actions: .* flags.* missing here, .* worker@.*:1"))
            .anyMatch(line -> line.matches("  freezes: .* differ from those of worker@.*:1"));
      } finally {
        try (SharingWatch _ = join(same, temporal)) {
          for (int port : ports) {
            await(() -> !health(port).contains("worker@"));
          }
        }
      }
    }
  }

  private static TasukiConfiguration read(Path file) {
    return ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
  }

  private static SharingWatch join(TasukiConfiguration configuration, Frontend temporal) {
    Secrets secrets = Secrets.ofThisProcess();
    return new SharingWatch(
        SharingCheckup.Member.WORKER,
        1,
        configuration,
        secrets,
        SharedJournal.of(configuration, secrets),
        PayloadStores.of(configuration, secrets).store(),
        temporal.client().getWorkflowServiceStubs(),
        Set::of);
  }

  private static void await(BooleanSupplier condition) {
    assertThat(Await.until(ofMinutes(2), condition)).isTrue();
  }

  private static String health(int port) {
    try (HttpClient http = HttpClient.newHttpClient()) {
      URI ready = URI.create("http://127.0.0.1:" + port + "/health/ready");
      return http.sendAsync(HttpRequest.newBuilder(ready).build(), BodyHandlers.ofString())
          .join()
          .body();
    }
  }

  @Test
  void eachThingThatIsWrongHasALineOfItsOwn(Sandbox sandbox) throws IOException {
    makeNamespace(sandbox, "bare");
    SigningKeys keys = SigningKeys.make("starter-1");
    file("signing", keys.privateText(), "rw-r--r--");
    file("bot-token", TOKEN, "rw-------");
    Files.createDirectory(folder.resolve("runbooks"));
    PluginJars.ofContracts(folder.resolve("plugins/flags.jar"), PluginJars.contract("flags.set"));
    file("plugins/page.jar", "<html>Not Found</html>", "rw-r--r--");
    file("runbooks/torn.yaml", "runbook: torn\ntitel: x\nsteps: []\n", "rw-r--r--");
    try (FakeKubernetes cluster = FakeKubernetes.start(0);
        FakeSlack slack =
            FakeSlack.start(
                new FakeSlack.Options(
                    0,
                    TOKEN,
                    "T0DOCTOR",
                    "C0DOCTOR",
                    "ops",
                    "secret",
                    List.of(new SlackUser("U0AIKO", "aiko")),
                    Clock.systemUTC()))) {
      cluster.allow("escalate clusterroles");
      slack.takeScope("chat:write");
      file("strong.yml", cluster.kubeconfig("strong"), "rw-------");
      file(
          "dead.yml",
          cluster.kubeconfig("dead").replace(cluster.url(), "http://127.0.0.1:" + Ports.free()),
          "rw-------");
      Path configuration =
          file(
              "tasuki.yml",
              """
              temporal: { address: "%s", namespace: bare }
              runbooks: [runbooks]
              shipped: [node-replace]
              plugins: { folder: plugins, flags: { secrets: { token: "file:no-token" } } }
              clusters:
                strong: { environment: staging, kubeconfig: strong.yml }
                dead: { environment: production, kubeconfig: dead.yml }
              people:
                members: { aiko: { slack-user: U0AIKO } }
                groups: { "@sre": [aiko] }
              policy:
                gates: [ { environments: [production], approvers: ["@sre"] } ]
                may: [ { verbs: [execute], environments: [production], who: ["@sre"] } ]
              slack:
                api: "%s"
                channel: C0DOCTOR
                team: T0DOCTOR
                bot-token: "file:%s/bot-token"
                signing-secrets: ["file:%s/bot-token"]
              alerts:
                main: { source: alertmanager, tokens: ["file:%s/nothing"], targets: [dead] }
              keys:
                signing: { id: starter-1, key: "file:%s/signing" }
                verifying: [ { id: starter-1, public: "%s" } ]
              """
                  .formatted(
                      sandbox.temporalAddress(),
                      slack.api(),
                      folder,
                      folder,
                      folder,
                      folder,
                      keys.publicText()),
              "rw-r--r--");

      Cli.Said said = doctor(configuration);

      assertThat(said.code()).isEqualTo(1);
      assertThat(said.text().lines())
          .anyMatch(line -> line.contains("temporal.namespace: ") && line.contains("TasukiTags"))
          .anyMatch(line -> line.contains("clusters.dead: ") && line.contains("cannot be used"))
          .anyMatch(
              line -> line.contains("clusters.strong: ") && line.contains("escalate clusterroles"))
          .anyMatch(line -> line.contains("slack.bot-token: ") && line.contains("chat:write"))
          .anyMatch(line -> line.contains("page.jar: ") && line.contains("not a jar"))
          .anyMatch(line ->
              line.contains("plugins.flags.secrets.token: ") && line.contains("does not exist"))
          .noneMatch(line -> line.contains("example.SetFlag"))
          .anyMatch(line -> line.contains("alerts.main: ") && line.contains("does not exist"))
          .anyMatch(line -> line.contains("keys.signing: ") && line.contains("by everybody"))
          .anyMatch(line -> line.contains("runbooks: ") && line.contains("torn.yaml"))
          .anyMatch(line -> line.contains("policy.may: ") && line.contains("\"staging\""));
      assertThat(said.text()).doesNotContain(TOKEN).doesNotContain("\tat ");

      file("bot-token", "xoxb-wrong", "rw-------");
      assertThat(doctor(configuration).text().lines())
          .filteredOn(line -> line.contains("invalid_auth"))
          .as("worker and starter find the same")
          .hasSize(1)
          .allMatch(line -> line.contains("slack.bot-token: "));

      assertThat(
              Cli.run(List.of("doctor", "--only", "worker", "--config", configuration.toString()))
                  .text()
                  .lines())
          .anyMatch(line -> line.contains("plugins.flags: ") && line.contains("example.SetFlag"));
    }
  }

  @Test
  @OnlyInLongSuite
  void setupAddsWhatANamespaceLacksAndTheNextTimeNothing(Sandbox sandbox) throws IOException {
    Path configuration =
        file(
            "tasuki.yml",
            """
            temporal: { address: "%s", namespace: prepared }
            evidence: { folder: evidence }
            """
                .formatted(sandbox.temporalAddress()),
            "rw-r--r--");
    List<String> setup = List.of("setup", "--config", configuration.toString());

    Cli.Said nowhere = Cli.run(setup);
    assertThat(nowhere.code()).isEqualTo(1);
    assertThat(nowhere.text())
        .contains(
            "temporal operator namespace create --address %s --namespace prepared"
                .formatted(sandbox.temporalAddress()));

    makeNamespace(sandbox, "prepared");
    Cli.Said first = Cli.run(setup);
    assertThat(first.code()).as(first.text()).isZero();
    assertThat(first.text()).contains("added TasukiTags (KeywordList)");
    String key = Files.readString(folder.resolve("secrets").resolve("starter.key"));

    Cli.Said second = Cli.run(setup);
    assertThat(second.code()).isZero();
    assertThat(second.text()).contains("has the search attribute").doesNotContain("added");
    assertThat(folder.resolve("secrets").resolve("starter.key")).hasContent(key);
    assertThat(first.text() + second.text()).doesNotContain(key.strip());
  }
}
