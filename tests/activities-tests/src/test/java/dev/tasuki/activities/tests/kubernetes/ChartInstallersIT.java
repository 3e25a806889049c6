package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart as other tools and platforms install it. */
final class ChartInstallersIT {
  private static final String IMAGE = "image: { repository: registry.example/tasuki }";

  @TempDir private Path folder;

  private String rendered(String values, Path... before) throws IOException {
    Path file = Files.writeString(folder.resolve("own.yaml"), IMAGE + "\n" + values);
    return new HelmChart(folder)
        .template("tasuki", Stream.concat(Stream.of(before), Stream.of(file)).toList())
        .ofSuccess();
  }

  @Test
  void twoRenderingsAreEqualAndHoldNoToken() throws IOException {
    assertThat(rendered(""))
        .isEqualTo(rendered(""))
        .contains("file:/var/lib/tasuki/secrets/alerts.main.token")
        .doesNotContain("kind: Secret", "secretName");
    assertThat(rendered("trial: { alertSecret: ours }"))
        .contains("secretName: ours", "file:/run/secrets/alerts/token")
        .doesNotContain("kind: Secret");
  }

  @Test
  void aParentChartCanHaveItTwiceAndSwitchItOff() throws IOException {
    Path parent = folder.resolve("platform");
    Files.createSymbolicLink(
        Files.createDirectories(parent.resolve("charts")).resolve("tasuki"), HelmChart.CHART);
    Files.writeString(
        parent.resolve("Chart.yaml"),
        """
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - { name: tasuki, version: "*", condition: tasuki.enabled }
          - { name: tasuki, version: "*", alias: runBooks, condition: runBooks.enabled }
          - { name: tasuki, version: "*", alias: unused, condition: unused.enabled }
        """);
    Files.writeString(
        parent.resolve("values.yaml"),
        """
        global: { region: x }
        tasuki: { enabled: true, %1$s, pods: { assignedUser: true } }
        runBooks: { enabled: true, %1$s, fullnameOverride: second }
        unused: { enabled: false }
        """
            .formatted(IMAGE));

    String text =
        new HelmChart(folder).helm(List.of("template", "platform", parent.toString())).ofSuccess();

    assertThat(text.lines().map(String::strip))
        .filteredOn(line -> line.startsWith("serviceAccountName"))
        .containsExactlyInAnyOrder(
            "serviceAccountName: platform-tasuki", "serviceAccountName: second");
    assertThat(text)
        .contains("instance: \"second\"", "instance: \"platform\"")
        .containsOnlyOnce("runAsUser: 10001");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theUserIdCanBeChangedOrLeftToThePlatform(boolean trial) throws IOException {
    Path[] base = trial ? new Path[0] : new Path[] {HelmChart.example("small")};

    assertThat(
            rendered("pods: { securityContext: { runAsUser: 1000680000, runAsGroup: 0 } }", base))
        .contains("runAsUser: 1000680000", "runAsGroup: 0", "fsGroup: 10001")
        .doesNotContain("runAsUser: 10001");
    for (String values :
        List.of(
            "assignedUser: true",
            "securityContext: { runAsUser: null, runAsGroup: null, fsGroup: null }")) {
      assertThat(rendered("pods: { " + values + " }", base))
          .contains("runAsNonRoot: true")
          .doesNotContain("runAsUser", "runAsGroup", "fsGroup:");
    }
  }

  @Test
  void theTrialMayUseTheProxyOnlyForTheServiceThatItsValuesName() throws IOException {
    assertThat(
            rendered("trial: { alertmanager: 'https://am.test', prometheus: 'https://prom.test' }"))
        .contains("url: https://am.test", "url: https://prom.test")
        .doesNotContain("services/proxy", "portforward");
    assertThat(rendered("trial: { alertmanager: 'ops/am:9093/prefix' }"))
        .contains("service: ops/am:9093/prefix")
        .containsOnlyOnce("services/proxy")
        .containsIgnoringWhitespaces("resourceNames: - am:9093 resources: - services/proxy");
  }

  @Test
  void workersMayConnectToTheAlertmanagersThatTheyPoll() throws IOException {
    assertThat(
            rendered(
                "config: { alerts: { a: { poll: { cluster: here } }, b: { poll: { service: 'ops/am:8080' } }, c: { poll: { url: 'http://am.test:9999/x' } } } }",
                HelmChart.example("small")))
        .containsIgnoringWhitespaces(
            "[{ port: 9093 }] to: [{ namespaceSelector: {} }]",
            "{ port: 8080 }] to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: \"ops\"",
            "[{ port: 9999 }]");
  }
}
