package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Critical alerts without a runbook of their own. The configured Alertmanager lists none of them.
 */
final class CriticalAlertsIT {
  @TempDir private static Path folder;
  @AutoClose private static Sandbox sandbox;

  @BeforeAll
  static void start() throws IOException {
    sandbox =
        TestingTasuki.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder).withNodes(1));
    Files.writeString(
        sandbox.configuration(),
        Files.readString(sandbox.configuration())
                .replace(
                    "shipped: [node-replace]",
                    "shipped: [incident-initial-response, incident-open-from-alert, workload-diagnose, cluster-diagnose, aws-resource-diagnose]")
                .replaceAll("(?m)^  prod-b:.*\n", "")
            + "\nstorms: { runs-per-hour: 20 }\n");
    sandbox.startApplications();
  }

  private static String run(String integration, String body) {
    return run("incident-initial-response", integration, body);
  }

  private static String run(String runbook, String integration, String body) {
    StarterApi api = sandbox.api();
    List<String> runs =
        api.insist(
                Duration.ofMinutes(1), () -> api.postAlert(integration, sandbox.alertToken(), body))
            .runs();
    assertThat(runs).filteredOn(id -> id.startsWith("incident-")).hasSize(1);
    assertThat(runs).filteredOn(id -> id.startsWith(runbook + ":")).hasSize(1);
    return runs.stream().filter(id -> id.startsWith(runbook + ":")).findFirst().orElseThrow();
  }

  private static String findingOf(String run) {
    RunView end = new Recovery(sandbox, "", "", List.of(), Instant.EPOCH).awaitEnd(run);
    assertThat(end.state()).as(end.progress().now()).isEqualTo(RunState.HANDED_OVER);
    return end.progress().now();
  }

  private static String endOf(String run) {
    RunView end = new Recovery(sandbox, "", "", List.of(), Instant.EPOCH).awaitEnd(run);
    assertThat(end.state()).as(end.progress().now()).isEqualTo(RunState.DONE);
    return end.progress().now();
  }

  private static String group(String version, String name, String service) {
    return """
    {"version": "%s", "alerts": [{"status": "firing", "startsAt": "%s",
      "labels": {"alertname": "%s", "severity": "critical", "cluster": "prod-a", "service": "%s"}}]}
    """
        .formatted(version, Instant.now(), name, service);
  }

  private static String sample(String source) throws IOException {
    return Files.readString(
        TestingTasuki.home().resolve("docs/examples/alerts/" + source + ".json"));
  }

  @Test
  void anAlertOfAnUnknownClusterStillOpensAnIncident() {
    String post = group("4", "LedgerDown", "ledger").replace("prod-a", "elsewhere");

    assertThat(endOf(run("incident-open-from-alert", "main", post)))
        .contains("(SEV2)", "names elsewhere");
  }

  @Test
  void aNodeAndAnAwsResourceAreDiagnosedBesideTheIncident() throws IOException {
    String node = sandbox.kubernetes().nodes().getFirst().at("/metadata/name").asText();
    String ofNode =
        group("4", "NodeRAIDDegraded", "disks")
            .replace("\"cluster\"", "\"node\": \"" + node + "\", \"cluster\"");
    String alarm =
        sample("cloudwatch").replace("eu-west-1", "ap-northeast-1").replace("orders", "stock");

    assertThat(findingOf(run("cluster-diagnose", "main", ofNode))).contains(node + " is Ready");
    assertThat(findingOf(run("aws-resource-diagnose", "eventbridge", alarm))).contains("stock");
  }

  @Test
  void aPodThatIsNamedWithoutItsNamespaceIsFoundAndDiagnosed() {
    JsonNode pod = sandbox.kubernetes().pods().getFirst().path("metadata");
    String name = pod.path("name").asText();
    String post =
        group("4", "IstioListenerConfigConflictsCritical", name).replace("\"service\"", "\"pod\"");

    assertThat(findingOf(run("cluster-diagnose", "main", post)))
        .contains("Pod/" + name + " is in " + pod.path("namespace").asText());
  }

  @Test
  void aNamespaceAndTheUrlOfAProbeAreDiagnosedBesideTheIncident() {
    String namespace = sandbox.kubernetes().pods().getFirst().at("/metadata/namespace").asText();
    String url = "http://web." + namespace + ".svc/cart";
    String ofNamespace = group("4", "FewOrders", namespace).replace("\"service\"", "\"namespace\"");
    String ofProbe = group("4", "BlackboxProbeFailed", url).replace("\"service\"", "\"instance\"");

    assertThat(findingOf(run("workload-diagnose", "main", ofNamespace))).contains(namespace);
    assertThat(findingOf(run("cluster-diagnose", "main", ofProbe)))
        .contains(url + " leads to Service/web in " + namespace);
    assertThat(endOf(run("main", ofProbe))).contains("Service/web");
  }

  @Test
  void eachSourceOpensAnIncidentAndOnlyAServiceOfTheCatalogueASev1() throws IOException {
    String ofGrafana = group("1", "CheckoutErrors", "shop");
    String shop = run("grafana", ofGrafana);
    String exporter =
        run(
            "main",
            group(
                "4",
                "NodeFilesystemSpaceFillingUp",
                "kube-prometheus-stack-prometheus-node-exporter"));
    String monitor =
        run("datadog", sample("datadog").replace("P2", "P1").replace(":shop", ":prod-a"));
    assertThat(endOf(shop)).contains("(SEV1)");
    assertThat(endOf(exporter)).contains("(SEV2)");
    assertThat(endOf(monitor)).contains("(SEV2)");
    assertThat(run("grafana", ofGrafana)).isEqualTo(shop);

    assertThat(endOf(run("grafana", group("1", "DatasourceNoData", "mail")))).contains("(SEV3)");
    assertThat(
            endOf(run("eventbridge", sample("cloudwatch").replace("eu-west-1", "ap-northeast-1"))))
        .contains("(SEV2)");
  }
}
