package dev.tasuki.e2e.documents;

import static dev.tasuki.e2e.documents.ShownConfiguration.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.process.MonitoringServers;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * With the blocks of {@code docs/operate/alertmanager.md}, Tasuki gets alerts and nobody loses one.
 */
final class AlertmanagerPageIT {
  @TempDir Path folder;

  @Test
  void theCommandsThatCheckTheFilePrintWhatThePageSays() throws IOException {
    Files.writeString(folder.resolve("alertmanager.yml"), ShownConfiguration.ALERTMANAGER.text());
    MarkdownPage step = MarkdownPage.of("docs/operate/alertmanager.md").section("2. ");

    String printed = lastLine(step.blocks("sh").getFirst());

    assertThat(printed).isEqualTo("tasuki,people").isIn(step.codeSpans());
  }

  @Test
  void anAlertNeedsNoClusterAndAHeartbeatGoesToPeopleAlone() throws IOException {
    JsonNode route = ShownConfiguration.ALERTMANAGER.tree().path("route");
    assertThat(receivers(route, "alertname=Any")).isEqualTo("tasuki,people");
    assertThat(receivers(route, "alertname=Watchdog")).isEqualTo("people");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "severity=warning                | people",
        "severity=critical               | pager",
        "team=security                   | audit",
        "team=security severity=critical | audit,pager"
      })
  void aTeamWithChildRoutesKeepsExactlyTheReceiversThatItHad(String labels, String had)
      throws IOException {
    JsonNode after = ShownConfiguration.ALERTMANAGER_WITH_CHILD_ROUTES.tree().path("route");
    ObjectNode before = yaml("receiver: people").set("routes", after.at("/routes/1/routes"));

    assertThat(receivers(before, labels + " cluster=prod-a")).isEqualTo(had);
    assertThat(receivers(after, labels + " cluster=prod-a")).isEqualTo("tasuki," + had);
    assertThat(receivers(after, labels + " alertname=Watchdog")).isEqualTo(had);
  }

  @Test
  void theRouteForTheHeartbeatAddsTasukiAndTakesNothingAway() throws IOException {
    ObjectNode route = ShownConfiguration.ALERTMANAGER.tree().withObject("/route");
    route
        .withArray("/routes")
        .insert(
            0,
            yaml("routes:\n" + ShownConfiguration.ALERTMANAGER_HEARTBEAT.text()).at("/routes/0"));

    assertThat(receivers(route, "alertname=Watchdog")).isEqualTo("tasuki,people");
    assertThat(receivers(route, "alertname=Any")).isEqualTo("tasuki,people");
  }

  @Test
  void bothExamplesShowTheSameRouteForTasuki() {
    assertThat(ShownConfiguration.ALERTMANAGER_WITH_CHILD_ROUTES.tree().at("/route/routes/0"))
        .isEqualTo(ShownConfiguration.ALERTMANAGER.tree().at("/route/routes/0"));
  }

  @Test
  void alertsOfPrometheusReachTasukiAndPeopleAndKeepAClusterOfTheirOwn() throws IOException {
    Path alertmanager = OtherPrograms.fetch(ToolsCache::fetchAlertmanager);
    Path prometheus = OtherPrograms.fetch(ToolsCache::fetchPrometheus).prometheus();
    Set<String> delivered = ConcurrentHashMap.newKeySet();
    int port = Ports.free();
    try (LoopbackHttp receivers = LoopbackHttp.start(0, post -> receive(post, delivered));
        var _ =
            MonitoringServers.alertmanager(
                alertmanager, folder.resolve("am"), port, alertmanagerFile(receivers.url()));
        var _ =
            MonitoringServers.prometheus(
                prometheus, folder.resolve("prometheus"), Ports.free(), prometheusFile(port))) {
      var _ = Await.until(Duration.ofMinutes(3), () -> delivered.size() >= 4);
    }
    assertThat(delivered)
        .containsExactlyInAnyOrder(
            "/alerts/main [Bearer the-token] Plain prod-a",
            "/alerts/main [Bearer the-token] Labelled prod-b",
            "/people [] Plain prod-a",
            "/people [] Labelled prod-b");
  }

  private static Optional<LoopbackHttp.Response> receive(
      LoopbackHttp.Request post, Set<String> delivered) {
    for (JsonNode alert : Json.read(post.body().text(), JsonNode.class).path("alerts")) {
      delivered.add(
          "%s [%s] %s %s"
              .formatted(
                  post.path(),
                  post.header("authorization"),
                  alert.at("/labels/alertname").asText(),
                  alert.at("/labels/cluster").asText()));
    }
    return Optional.of(LoopbackHttp.Response.text(202, ""));
  }

  /** The page's file, with what a team has of its own: how users are reached, and how soon. */
  private String alertmanagerFile(String url) throws IOException {
    Files.writeString(folder.resolve("tasuki-token"), "the-token\n");
    ObjectNode file =
        yaml(
            ShownConfiguration.ALERTMANAGER
                .text()
                .replace("https://tasuki.example.com", url)
                .replace("/etc/alertmanager", folder.toString()));
    file.withObject("/route").put("group_wait", "1s").put("group_interval", "1s");
    file.withObject("/receivers/0")
        .setAll(yaml("webhook_configs: [{ url: '%s/people' }]".formatted(url)));
    return file.toString();
  }

  private String prometheusFile(int alertmanager) throws IOException {
    Path rules =
        Files.writeString(
            folder.resolve("rules.yml"),
            """
            groups:
              - name: own
                interval: 1s
                rules:
                  - { alert: Plain, expr: vector(1), for: 6s }
                  - { alert: Labelled, expr: vector(1), for: 6s, labels: { cluster: prod-b } }
            """);
    // "for" lets Prometheus discover Alertmanager first; it would send again only after a minute.
    return ShownConfiguration.PROMETHEUS_LABELS.text()
        + """
        rule_files: ["%s"]
        alerting: { alertmanagers: [{ static_configs: [{ targets: ["127.0.0.1:%d"] }] }] }
        """
            .formatted(rules, alertmanager);
  }

  private String receivers(JsonNode route, String labels) throws IOException {
    ObjectNode file =
        yaml("receivers: [{ name: people }, { name: tasuki }, { name: audit }, { name: pager }]");
    Files.writeString(folder.resolve("routes.yml"), file.set("route", route).toString());
    return lastLine("amtool config routes test --config.file routes.yml " + labels);
  }

  private String lastLine(String commands) {
    Path amtool = OtherPrograms.fetch(TestTools::fetchAmtool);
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", commands).directory(folder.toFile());
    shell.environment().put("PATH", amtool.getParent() + ":" + System.getenv("PATH"));
    return ProgramOutput.of(shell).ofSuccess().lines().toList().getLast();
  }
}
