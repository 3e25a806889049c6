package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.systems.monitoring.AlertStateHandler;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.activities.systems.monitoring.PolledAlertmanager;
import dev.tasuki.activities.systems.monitoring.PolledAlertmanagers;
import dev.tasuki.activities.systems.monitoring.QueryAlertsHandler;
import dev.tasuki.activities.systems.service.ServiceConnector;
import dev.tasuki.catalogue.alert.AlertState;
import dev.tasuki.catalogue.alert.QueryAlerts;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.AlertSettings.Poll;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.protocol.doctor.ListedAlerts;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.sandbox.process.MonitoringServers;
import dev.tasuki.sandbox.tools.NeededTool;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.json.Json;
import dev.tasuki.worker.relay.AlertComparison;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Alertmanager that tasuki.yml names only under {@code poll}. */
final class PolledAlertmanagerIT {
  private static final Instant SINCE = Instant.parse("2026-01-05T09:00:00.123Z");

  private final int port = Ports.free();
  private final String address = "http://127.0.0.1:" + port;
  private final SystemAttempt attempt = new SystemAttempt();

  @TempDir Path folder;
  @AutoClose private ChildProcess server;

  @BeforeEach
  void start() throws IOException {
    Path program = NeededTool.fetch("Alertmanager", ToolsCache::fetchAlertmanager).get();
    server =
        MonitoringServers.alertmanager(
            program,
            folder.resolve("server"),
            port,
            "{ route: { receiver: none }, receivers: [ { name: none } ] }");
  }

  @Test
  void anAlertThatEndsWhileNoWorkerRunsHasEndedAndASilencedOneHasNot() throws Exception {
    send("Deleted", later());
    String deleted = onlyEpisode();
    send("Silenced", later());
    send("Firing", later());
    assertThat(endedForANewWorker(later())).isEmpty();

    send("Deleted", SINCE.plusSeconds(1));
    silence("Silenced");
    assertThat(endedForANewWorker(later())).containsExactly(deleted);
  }

  @Test
  void anAlertmanagerThatIsDownOrHasJustRestartedEndsNoAlert() throws Exception {
    send("Firing", later());
    String firing = onlyEpisode();
    assertThat(endedForANewWorker(later())).isEmpty();

    server.close();
    assertThatThrownBy(() -> endedForANewWorker(later())).hasMessageContaining("cannot be read");
    start();
    assertThat(endedForANewWorker(Instant.now())).isEmpty();
    assertThat(endedForANewWorker(later())).containsExactly(firing);

    send("Firing", later());
    assertThat(endedForANewWorker(later())).as("it was only late").isEmpty();
  }

  @Test
  void theAlertsOfAnotherAlertmanagerDoNotEnd() throws IOException {
    new ListedAlerts("monitoring/former:9093", List.of("episode"), List.of())
        .write(new PayloadFolder(folder), "main");
    assertThat(endedForANewWorker(later())).isEmpty();
  }

  @Test
  void stepsOfItsClusterReadItWithoutADeclaredSystem() throws Exception {
    send("Silenced", later());
    attempt.alert =
        Optional.of(
            new AlertOrigin(
                "main", onlyFingerprint(), "Silenced", "", address + "/not-asked", SINCE));
    silence("Silenced");
    send("Firing", later());
    MonitoringApis apis = apis("prod-a");

    assertThat(names(apis, Map.of())).containsExactly("Firing", "Silenced");
    assertThat(names(apis, Map.of("alertname", "Firing", "absent", ""))).containsExactly("Firing");
    assertThat(new AlertStateHandler(apis).read(new AlertState.Input(Map.of(), ""), attempt))
        .extracting("firing", "silenced")
        .containsExactly(true, true);
    assertThatThrownBy(() -> names(apis("prod-b"), Map.of())).hasMessageContaining("has no system");

    server.close();
    assertThatThrownBy(() -> names(apis, Map.of())).hasMessageContaining("cannot be read");
  }

  private List<String> names(MonitoringApis apis, Map<String, String> matchers) {
    return new QueryAlertsHandler(apis)
        .read(new QueryAlerts.Input(matchers, true, ""), attempt)
        .names();
  }

  private MonitoringApis apis(String cluster) throws IOException {
    String settings =
        """
        clusters: { %1$s: { in-cluster: true, environment: production } }
        alerts:
          main: { source: alertmanager, tokens: [env:TOKEN], targets: [%1$s], poll: { cluster: %1$s, url: "%2$s" } }
        """
            .formatted(cluster, address);
    TasukiConfiguration read =
        ConfigurationReader.read(
                Files.writeString(folder.resolve("tasuki.yml"), settings), new TreeMap<>())
            .configuration()
            .orElseThrow();
    return new MonitoringApis(
        Systems.NONE,
        MonitoringApis.NONE.signing(),
        new PolledAlertmanagers(() -> read.alerts().values(), _ -> noCluster(), Outbound.UNSET));
  }

  private List<String> endedForANewWorker(Instant now) throws IOException {
    PayloadFolder store = new PayloadFolder(folder);
    PolledAlertmanager alertmanager = alertmanager();
    new AlertComparison(store, "main", alertmanager).compare(alertmanager.read(now).alerts(), now);
    return ListedAlerts.read(store, "main").ended();
  }

  private PolledAlertmanager alertmanager() {
    Poll poll =
        new Poll(
            "prod-a",
            Optional.empty(),
            Optional.of(address),
            Duration.ofSeconds(15),
            Optional.empty());
    return new PolledAlertmanager(poll, PolledAlertmanagerIT::noCluster, Outbound.UNSET);
  }

  private static ServiceConnector noCluster() {
    throw new AssertionError("a URL needs no cluster");
  }

  private String onlyFingerprint() {
    return alertmanager().read(Instant.now()).alerts().getFirst().path("fingerprint").asText();
  }

  private String onlyEpisode() {
    return ListedAlerts.episode(Json.digestOfText(onlyFingerprint()), SINCE);
  }

  private static Instant later() {
    return Instant.now().plusSeconds(3_600);
  }

  private void send(String name, Instant ends) throws IOException, InterruptedException {
    post(
        "alerts",
        List.of(Map.of("labels", Map.of("alertname", name), "startsAt", SINCE, "endsAt", ends)));
  }

  private void silence(String name) throws IOException, InterruptedException {
    var matchers = List.of(Map.of("name", "alertname", "value", name, "isRegex", false));
    post(
        "silences",
        Map.of(
            "matchers",
            matchers,
            "startsAt",
            SINCE,
            "endsAt",
            later(),
            "createdBy",
            "taro",
            "comment",
            "known"));
  }

  private void post(String path, Object body) throws IOException, InterruptedException {
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest post =
          HttpRequest.newBuilder(URI.create(address + "/api/v2/" + path))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(Json.write(body)))
              .build();
      assertThat(http.send(post, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(200);
    }
  }
}
