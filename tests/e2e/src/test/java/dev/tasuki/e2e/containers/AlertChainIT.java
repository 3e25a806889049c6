package dev.tasuki.e2e.containers;

import static dev.tasuki.e2e.containers.NeedsContainers.TOOLS;
import static dev.tasuki.e2e.documents.ShownConfiguration.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.process.MonitoringServers;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * A pod crashes, and kube-state-metrics, Prometheus and Alertmanager with the manual's route bring
 * it to Tasuki. As in a default kube-prometheus-stack, no alert has a {@code cluster} label.
 *
 * <p>{@code -Dtasuki.rules=FILE} loads a PrometheusRule, such as kube-prometheus's, unchanged; that
 * one fires after 15 minutes. Without it, a rule of the same name fires at once.
 */
@OnlyInLongSuite
@ExtendWith(NeedsContainers.class)
@Tag(LongSuite.CONTAINERS)
final class AlertChainIT {
  private static final Duration PATIENCE = Duration.ofMinutes(25);
  private static final String LAST_WORDS = "FATAL: unknown setting pool.size";
  private static final String QUICK_RULE =
      """
      groups:
        - name: quick
          rules:
            - alert: KubePodCrashLooping
              expr: max_over_time(kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"}[5m]) > 0
              labels: { severity: warning }
      """;

  @TempDir Path folder;

  @Test
  void aCrashingPodStartsItsRunbookAndTheTeamIsStillNotified() throws IOException {
    int exporter = Ports.free();

    try (var tasuki = new ScenarioSandbox(NeedsContainers.sandboxOptions(folder), false);
        var _ = kubeStateMetrics(tasuki.sandbox(), exporter);
        var delivery = new AlertmanagerRoute(tasuki.sandbox(), folder);
        var _ =
            MonitoringServers.prometheus(
                TOOLS.fetchPrometheus().prometheus(),
                folder.resolve("prometheus"),
                Ports.free(),
                scraping(exporter, delivery.port()));
        var namespace = new SituationNamespace(tasuki.sandbox(), "chain")) {
      Sandbox sandbox = tasuki.sandbox();
      sandbox.aws().play(Situation.defaults("/aws").toPrettyString());
      tasuki.startApplications();

      namespace.take(
          yaml("steps: [deploy: {}, ready, deploy: { first: 'echo %s; exit 1' }]"
                  .formatted(LAST_WORDS))
              .path("steps"));

      var _ = Await.until(PATIENCE, () -> crashRun(sandbox, delivery).contains(LAST_WORDS));
      System.out.println("Runs: " + delivery.runs() + "\nNotified: " + delivery.toPeople());
      assertThat(crashRun(sandbox, delivery))
          .contains(LAST_WORDS, "chain", "roll back to revision 1");
      assertThat(delivery.runs())
          .allSatisfy(id -> assertThat(shown(sandbox, id)).doesNotContain("namespace monitoring"));
      assertThat(Await.until(PATIENCE, () -> delivery.toPeople().contains("KubePodCrashLooping")))
          .isTrue();
    }
  }

  private static String shown(Sandbox sandbox, String id) {
    return sandbox.api().get("/api/v1/runs/" + id, sandbox.person("hanako")).body();
  }

  /** Empty while there is none. */
  private static String crashRun(Sandbox sandbox, AlertmanagerRoute delivery) {
    return delivery.runs().stream()
        .filter(id -> id.startsWith("pod-crashloop-recover:" + sandbox.clusterName()))
        .findFirst()
        .map(id -> shown(sandbox, id))
        .orElse("");
  }

  private ChildProcess kubeStateMetrics(Sandbox sandbox, int port) throws IOException {
    String access = ContainerCluster.of(sandbox.kubernetes()).admin().kubeconfig("chain");
    List<String> command =
        List.of(
            TestTools.fetchKubeStateMetrics(TOOLS).toString(),
            "--kubeconfig=" + Files.writeString(folder.resolve("kubeconfig"), access),
            "--host=127.0.0.1",
            "--port=" + port,
            "--telemetry-host=127.0.0.1",
            "--telemetry-port=" + Ports.free());
    return ChildProcess.start(
        new ChildProcess.Launch(
            "kube-state-metrics", command, new TreeMap<>(), folder.resolve("exporter.log")));
  }

  /** The labels of the target are those that Prometheus Operator gives it. */
  private String scraping(int exporter, int alertmanager) throws IOException {
    String given = System.getProperty("tasuki.rules", "");
    JsonNode rules =
        given.isEmpty() ? yaml(QUICK_RULE) : yaml(Files.readString(Path.of(given))).path("spec");
    return """
    global: { scrape_interval: 10s, evaluation_interval: 10s }
    rule_files: ["%s"]
    alerting: { alertmanagers: [static_configs: [targets: ["127.0.0.1:%d"]]] }
    scrape_configs:
      - job_name: kube-state-metrics
        honor_labels: true
        static_configs:
          - targets: ["127.0.0.1:%d"]
            labels:
              namespace: monitoring
              service: stack-kube-state-metrics
              pod: stack-kube-state-metrics-6d9c7b8f5-x2x7k
              container: kube-state-metrics
              endpoint: http
    """
        .formatted(
            Files.writeString(folder.resolve("rules.yml"), rules.toString()),
            alertmanager,
            exporter);
  }
}
