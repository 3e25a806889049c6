package dev.tasuki.e2e;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.e2e.install.UnpackedArchives;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.slack.SlackUser;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The options that need running services, typed from the built archives. SmallArchiveIT has the
 * others.
 */
@OnlyInLongSuite
@Tag(LongSuite.ARCHIVES)
final class ArchiveOptionsIT {
  private static final String AGENT_TOKEN = "token-of-the-agent";

  @TempDir static Path folder;
  private static UnpackedArchives archives;

  @BeforeAll
  static void unpack() throws IOException {
    archives = new UnpackedArchives(folder, UnpackedArchives.buildSmall(folder));
  }

  @Test
  void theCommandsOfRespondersAndOperatorsWork() throws IOException {
    try (FakeIssuer issuer = new FakeIssuer();
        Sandbox sandbox =
            Sandbox.prepare(
                SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")))) {
      sandbox.configure(yaml -> withEveryFeature(yaml, issuer));
      Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);
      archives.play(
          "respond.txt",
          Map.of(
              "TASUKI_CONFIG", sandbox.configuration().toString(),
              "TASUKI_SERVER", sandbox.starterUrl(),
              "TASUKI_TOKEN", sandbox.person(DemoPerson.TARO).token(),
              "HANAKO", sandbox.tokenFile(DemoPerson.HANAKO).toString(),
              "AGENT", AGENT_TOKEN,
              "TEMPORAL", sandbox.temporalAddress(),
              "NODE", sandbox.nodeOfOrders(),
              "EARLIER", now.toString(),
              "LATER", now.plus(2, ChronoUnit.HOURS).toString()));
    }
  }

  @Test
  void theOptionsOfALocalRunWork() throws IOException {
    archives.play("run.txt", Map.of());
  }

  private static String withEveryFeature(String yaml, FakeIssuer issuer) {
    return yaml.replace("runbooks: []", "runbooks: [../runbooks]")
            .replace("environment: production,", "environment: test, drills: true,")
            .replace("environment: production", "environment: test")
            .replace(
                "\npolicy:\n",
                """

                policy:
                  break-glass: { group: '@sre-oncall', review: '@sre-oncall' }
                  one-off: [{ who: [taro], targets: [prod-a], actions: ['kubernetes.*'], approvers: ['@sre-oncall'] }]
                """)
            .replace(
                "\npeople:\n",
                "\npeople:\n  on-call: { incident: { leader: jiro, may-take: [taro], rotation: { members: [hanako], from: 2026-01-05 } } }\n")
        + """
        drills: { organisers: "@sre-oncall" }
        console: {}
        api:
          issuers:
            company: { url: "%s", audience: tasuki, subjects: { hanako: u-1 } }
          clients:
            agent: { tokens: [{ hash: "%s", expires: %s }], runbooks: [gated], targets: [prod-a], modes: [diagnose], agent: { per-hour: 30 } }
        """
            .formatted(
                issuer.url(),
                Json.digestOfText(AGENT_TOKEN),
                LocalDate.now(ZoneOffset.UTC).plusMonths(2));
  }

  @Test
  @ExtendWith(NeedsAControlPlane.class)
  void theCommandsOfAnInstallationWork() throws IOException {
    FakeSlack.Options workspace =
        new FakeSlack.Options(
            0,
            "xoxb-1",
            "T0TEAM",
            "C0OPS",
            "ops",
            "unused",
            List.of(new SlackUser("U0AIKO", "aiko")),
            Clock.systemUTC());
    try (ControlPlane cluster =
            ControlPlane.start(
                OtherPrograms.fetch(ToolsCache::fetchKubernetes), folder.resolve("cluster"));
        FakeSlack slack = FakeSlack.start(workspace)) {
      Path kubeconfig =
          Files.writeString(folder.resolve("kubeconfig"), cluster.admin().kubeconfig("admin"));
      Files.writeString(folder.resolve("bot"), "xoxb-1");
      Files.writeString(folder.resolve("app"), slack.appToken());
      Files.writeString(
          folder.resolve("chart.yml"),
          """
          temporal: { address: "127.0.0.1:%d", database: data/temporal.db }
          starter: { port: %d, management-port: %d }
          worker: { management-port: %d }
          journal: { folder: data/journal }
          evidence: { folder: data/evidence }
          shipped: []
          people: { members: { aiko: {} } }
          """
              .formatted(Ports.free(), Ports.free(), Ports.free(), Ports.free()));
      archives.play(
          "install.txt", Map.of("KUBECONFIG", kubeconfig.toString(), "SLACK", slack.api()));
    }
  }

  @Test
  @ExtendWith(NeedsAControlPlane.class)
  void theCommandsOfTheSandboxWork() throws IOException {
    archives.play("sandbox.txt", Map.of());
  }
}
