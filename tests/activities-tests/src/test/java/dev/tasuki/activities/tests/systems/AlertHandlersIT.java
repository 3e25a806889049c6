package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.outbound.StepMarks;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.catalogue.alert.AlertState;
import dev.tasuki.catalogue.alert.QueryAlerts;
import dev.tasuki.catalogue.alert.Silence;
import dev.tasuki.catalogue.alert.Unsilence;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.sandbox.process.MonitoringServers;
import dev.tasuki.sandbox.tools.NeededTool;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On a real Alertmanager, and the same on the sandbox's fake, which keeps the two alike. */
final class AlertHandlersIT {
  private static final int PORT = Ports.free();
  private static final String ADDRESS = "127.0.0.1:" + PORT;
  private static final String ODD = "a\"b\\n,c=~.*} \n日本語";

  @TempDir static Path folder;
  @AutoClose static @Nullable ChildProcess server;
  @AutoClose private final SystemsFixture on = new SystemsFixture();

  @BeforeAll
  static void start() throws IOException {
    Path program = NeededTool.fetch("Alertmanager", ToolsCache::fetchAlertmanager).get();
    server =
        MonitoringServers.alertmanager(
            program, folder, PORT, "{ route: { receiver: none }, receivers: [ { name: none } ] }");
  }

  private SystemRequest request(String method, String path) {
    return on.apis()
        .systems()
        .choose("", on.attempt, SystemKind.ALERTMANAGER)
        .request(method, path);
  }

  private void fire(boolean real, String name, Stream<String> nodes) {
    if (real) {
      on.configure(on.played.url() + "/alerts", "http://" + ADDRESS);
    }
    request("POST", "/api/v2/alerts")
        .json(
            nodes
                .map(node ->
                    Map.of(
                        "labels",
                        Map.of("alertname", name, "node", node),
                        "annotations",
                        Map.of("description", "\u001b" + "x".repeat(600))))
                .toList())
        .change(on.attempt);
  }

  private AlertState.Output state(Map<String, String> matchers) {
    return on.act(AlertState.CONTRACT, new AlertState.Input(matchers, ""));
  }

  private boolean lift() {
    return on.act(Unsilence.CONTRACT, new Unsilence.Input(ODD, "")).changed();
  }

  private static Silence.Input silence(int hours, Map<String, String> matchers) {
    return new Silence.Input(ODD, Duration.ofHours(hours), matchers, "");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSilenceIsMadeOnceFoundAgainExtendedAndLiftedOnlyByItsRun(boolean real) {
    fire(real, "Odd", Stream.of(ODD, "other"));
    Map<String, String> odd = Map.of("node", ODD);
    assertThat(on.probe(Silence.CONTRACT, silence(2, odd)))
        .isInstanceOf(ProbeAnswer.DidNotHappen.class);
    Silence.Output made = on.act(Silence.CONTRACT, silence(2, odd));
    assertThat(on.probe(Silence.CONTRACT, silence(2, odd))).isEqualTo(StepMarks.found(made));
    assertThat(state(odd)).extracting("count", "silenced").containsExactly(1L, true);
    assertThat(
            on.act(
                    QueryAlerts.CONTRACT,
                    new QueryAlerts.Input(Map.of("alertname", "Odd"), false, ""))
                .count())
        .isEqualTo(1);

    on.attempt.step = "later";
    assertThat(on.act(Silence.CONTRACT, silence(1, odd)).changed()).isFalse();
    assertThat(on.probe(Silence.CONTRACT, silence(3, odd)))
        .isInstanceOf(ProbeAnswer.DidNotHappen.class);
    assertThat(on.act(Silence.CONTRACT, silence(3, odd)))
        .extracting("changed", "silenceId")
        .containsExactly(true, made.silenceId());

    String ours = on.attempt.run;
    on.attempt.run = "another";
    assertThat(lift()).isFalse();
    on.attempt.run = ours;
    assertThat(lift()).isTrue();
    assertThat(lift()).isFalse();
    assertThat(state(odd)).extracting("firing", "silenced").containsExactly(true, false);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theRunsOwnAlertIsKnownAmongAThousand(boolean real) {
    fire(real, "Storm", IntStream.range(0, 1_000).mapToObj(i -> "n" + i));
    assertThatThrownBy(() -> state(Map.of())).hasMessageContaining("no alert started this run");
    startedBy("of another sender");
    assertThat(state(Map.of()).firing()).isTrue();
    on.attempt.resolved = Optional.of(Instant.EPOCH);
    assertThat(state(Map.of()).firing()).isFalse();
    assertThat(on.act(Silence.CONTRACT, silence(1, Map.of())).changed()).isFalse();

    startedBy(
        request("GET", "/api/v2/alerts")
            .query("filter", "node=\"n7\"")
            .read()
            .text("/0/fingerprint"));
    on.act(Silence.CONTRACT, silence(1, Map.of()));
    assertThat(state(Map.of())).extracting("count", "silenced").containsExactly(1L, true);
    QueryAlerts.Output loud =
        on.act(
            QueryAlerts.CONTRACT, new QueryAlerts.Input(Map.of("alertname", "Storm"), false, ""));
    assertThat(loud.count()).isEqualTo(999);
    assertThat(loud.alerts())
        .hasSize(100)
        .allMatch(alert -> alert.summary().equals("x".repeat(511) + "…"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAlertThatIsNotListedFiresUntilItsSenderSaysThatItIsResolved(boolean real) {
    fire(real, "Unrelated", Stream.of("n1"));
    Map<String, String> named = Map.of("alertname", "OfGrafana");
    assertThat(state(named)).extracting("firing", "unconfirmed").containsExactly(false, true);

    on.attempt.alert =
        Optional.of(new AlertOrigin("grafana", "1/a1", "OfGrafana", "", "", Instant.EPOCH));
    assertThat(state(named).firing()).isTrue();
    assertThat(state(Map.of("alertname", "Another")).firing()).isFalse();

    on.attempt.resolved = Optional.of(Instant.EPOCH);
    assertThat(state(named)).extracting("firing", "unconfirmed").containsExactly(false, false);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAlertThatTheRunHasSilencedIsOverOnceItIsNotListed(boolean real) {
    fire(real, "Unrelated", Stream.of("n1"));
    on.attempt.alert = Optional.of(new AlertOrigin("main", "a1", "Muted", "", "", Instant.EPOCH));
    on.act(Silence.CONTRACT, silence(1, Map.of("alertname", "Muted")));
    assertThat(state(Map.of()).firing()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void alertsAreFoundHoweverTheirSeverityAndClusterAreWritten(boolean real) {
    fire(real, "Unrelated", Stream.of("n1"));
    request("POST", "/api/v2/alerts")
        .json(
            Stream.of(
                    Map.of("alertname", "ByName", "severity", "Critical", "cluster", "prod-a"),
                    Map.of(
                        "alertname",
                        "ByArn",
                        "severity",
                        "warning",
                        "cluster",
                        "arn:aws:eks:eu-west-1:123456789012:cluster/prod-a"),
                    Map.of("alertname", "Nowhere", "severity", "P1"),
                    Map.of("alertname", "Elsewhere", "severity", "critical", "cluster", "prod-b"))
                .map(labels -> Map.of("labels", labels))
                .toList())
        .change(on.attempt);
    assertThat(names(Map.of("severity", "critical")))
        .containsExactly("ByName", "Elsewhere", "Nowhere");
    assertThat(names(Map.of())).contains("ByName", "ByArn", "Nowhere").doesNotContain("Elsewhere");
  }

  private List<String> names(Map<String, String> matchers) {
    return on.act(QueryAlerts.CONTRACT, new QueryAlerts.Input(matchers, false, "")).names();
  }

  private void startedBy(String fingerprint) {
    on.attempt.alert =
        Optional.of(new AlertOrigin("main", fingerprint, "Storm", "", "", Instant.EPOCH));
  }
}
