package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The failure of the default demo, and of {@code up scenario node}: a node is NotReady.
 *
 * <p>On the fake cluster, the alert tells only of a workload that suffers, so that a diagnosis has
 * to find the node. On the others, it names the node and starts its replacement.
 *
 * @param needsDiagnosis whether the alert leaves the node to be found
 */
public record NodeOutage(String node, RunbookTestAlert alert, boolean needsDiagnosis) {
  /** One user alone can open the fix of an alert and approve it, and waits seconds for a node. */
  static final String SETTINGS =
      """
      policy: { alert-is-requester: true }
      runbook-settings: { node-replace: { parameters: { patience: 5s, steady: 5s } } }
      """;

  /** A diagnosis asks these two, which moto lacks. Neither knows of anything. */
  static final String QUIET_AWS =
      """
      answers:
        - { operation: "health:DescribeEvents", answer: { events: [] } }
        - { operation: "cloudtrail:LookupEvents", answer: { Events: [] } }
      """;

  /** Prepares a sandbox whose worker and starter have not started yet. */
  public static void configure(Sandbox sandbox) throws IOException {
    sandbox.aws().play(QUIET_AWS);
    String usual = Files.readString(sandbox.configuration());
    JsonNode all = ScenarioFiles.tree("tasuki.yml", usual);
    Json.mapper().readerForUpdating(all).readValue(ScenarioFiles.tree("tasuki.yml", SETTINGS));
    // By its first line the folder is known as a sandbox's.
    Files.writeString(
        sandbox.configuration(),
        usual.lines().findFirst().orElseThrow() + "\n" + YamlWriter.write(Json.tree(all)));
  }

  /** Breaks the node. The caller sends the alert. */
  public static NodeOutage bringAbout(Sandbox sandbox) {
    if (sandbox.kubernetes() instanceof FakeKubernetes fake) {
      String node = sandbox.nodeOfOrders();
      fake.failNodeAndItsPods(node);
      recordUsualLoad(sandbox, node);
      String alert =
          """
          name: KubeStatefulSetReplicasMismatch
          labels: { namespace: shop, statefulset: orders, cluster: "%s", severity: warning }
          annotations: { summary: StatefulSet has not matched the expected number of replicas. }
          """
              .formatted(sandbox.clusterName());
      return new NodeOutage(node, read(alert), true);
    }
    String node = sandbox.makeNodeUnhealthy();
    String alert =
        """
        name: KubeNodeNotReady
        labels: { node: "%s", cluster: "%s", severity: warning }
        annotations: { summary: Node is not ready. }
        """
            .formatted(node, sandbox.clusterName());
    return new NodeOutage(node, read(alert), false);
  }

  /** As EC2 does for every instance, so that a diagnosis has something to rule out. */
  private static void recordUsualLoad(Sandbox sandbox, String node) {
    String instance =
        sandbox
            .kubernetes()
            .node(node)
            .orElseThrow()
            .at("/spec/providerID")
            .asText()
            .replaceFirst(".*/", "");
    Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);
    List<Map<String, Object>> points =
        IntStream.rangeClosed(1, 30)
            .mapToObj(ago ->
                Map.<String, Object>of(
                    "MetricName",
                    "CPUUtilization",
                    "Dimensions",
                    List.of(Map.of("Name", "InstanceId", "Value", instance)),
                    "Timestamp",
                    now.minus(ago, ChronoUnit.MINUTES).toString(),
                    "Value",
                    35))
            .toList();
    var _ =
        sandbox
            .aws()
            .call(
                "cloudwatch:PutMetricData",
                Json.write(Map.of("Namespace", "AWS/EC2", "MetricData", points)));
  }

  private static RunbookTestAlert read(String alert) {
    return ScenarioFiles.alert(ScenarioFiles.tree("alert", alert));
  }
}
