package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.values.json.Json;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tasuki's main job on a real Temporal server: an alert, an approval in Slack, a worker that is
 * killed after a change and before its answer, and evidence of all that.
 */
final class MainJobIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private Sandbox sandbox;
  @AutoClose private TraceReceiver traces;

  @BeforeEach
  void start() throws IOException {
    traces = new TraceReceiver();
    String telemetry = traces.settings(folder);
    sandbox =
        Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")));
    sandbox.configure(text -> text + telemetry);
    sandbox.startApplications();
  }

  /** Killed, they do not spend half a minute on archives of classes that no test here needs. */
  @AfterEach
  void stop() {
    sandbox.killWorker();
    sandbox.killStarter();
    sandbox.close();
  }

  @Test
  void anApprovedChangeSurvivesAKilledWorkerHappensOnceAndIsProven()
      throws IOException, InterruptedException {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    Barrier terminated = recovery.holdTermination(Moment.AFTER_EFFECT);

    String run = recovery.alert();
    OpenApproval asked = recovery.awaitApprovalRequest(run).open().approvals().getFirst();
    recovery.assertUntouched();
    SeenInSlack slack = new SeenInSlack(sandbox);
    String hanako = sandbox.person(DemoPerson.HANAKO).slackUser();
    slack
        .slack()
        .clickAs(
            hanako, slack.message(run, ApprovalReference.APPROVE).ts(), ApprovalReference.APPROVE);

    terminated.awaitReached(PATIENCE);
    sandbox.killWorker();
    terminated.drop();
    sandbox.startWorker();
    recovery.assertReplacedOnce(recovery.awaitEnd(run));

    Path evidence = folder.resolve("run.zip");
    String configuration = sandbox.configuration().toString();
    var _ =
        tasuki("evidence", "export", run, "--config", configuration, "--out", evidence.toString());
    assertThat(tasuki("evidence", "verify", evidence.toString(), "--config", configuration))
        .contains("from its start to its end", "decisions were signed");
    assertThat(new String(EvidenceBundle.read(evidence).parts().get("entries.jsonl"), UTF_8))
        .containsPattern("\"kind\":\"intent\".*hanako.*" + asked.digest());
    assertItIsInTheTeamsTools(run);
    SecretSearch.assertNowhere(
        SecretSearch.configured(sandbox), Map.of("logs", SecretSearch.logs(sandbox)));
  }

  private void assertItIsInTheTeamsTools(String run) throws IOException {
    List<Span> path = traces.awaitPathToAChange();
    assertThat(path)
        .extracting(Span::getName)
        .startsWith("alert KubeNodeNotReady", "node-replace")
        .endsWith("kubernetes.cordon");
    assertThat(path.get(1).getEventsList())
        .extracting(Span.Event::getName)
        .containsExactly("approve");

    List<JsonNode> lines =
        Files.readAllLines(sandbox.folder().resolve("logs/worker.log")).stream()
            .filter(line -> line.contains(run))
            .map(line -> Json.read(line, JsonNode.class))
            .toList();
    assertThat(lines)
        .anyMatch(line ->
            line.path("message")
                    .asText()
                    .startsWith("kubernetes.cordon at " + line.path("step").asText() + " of")
                && line.path("run").asText().equals(run)
                && line.path("target").asText().equals("prod-a"));
    assertThat(lines)
        .extracting(line -> line.path("trace_id").asText())
        .contains(HexFormat.of().formatHex(path.getFirst().getTraceId().toByteArray()));

    try (InputStream metrics =
        URI.create("http://127.0.0.1:" + sandbox.ports().workerManagement() + "/metrics")
            .toURL()
            .openStream()) {
      assertThat(new String(metrics.readAllBytes(), UTF_8).lines())
          .contains(
              "tasuki_alert_to_approval_seconds_count 1",
              "tasuki_alert_to_recovery_seconds_count 1");
    }
  }

  private static String tasuki(String... arguments) {
    Cli.Said said = Cli.run(List.of(arguments), Map.of());
    assertThat(said.code()).as(said.text()).isZero();
    return said.text();
  }
}
