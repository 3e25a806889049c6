package dev.tasuki.e2e.containers;

import dev.tasuki.sandbox.containers.Kubectl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A real Prometheus and Alertmanager in the cluster. Neither knows of Tasuki. */
final class AlertingPod {
  private AlertingPod() {}

  /** Scrapes the Service {@code api} of each namespace. Each rule is one line of YAML. */
  static void start(Kubectl kubectl, List<String> namespaces, String label, List<String> rules)
      throws IOException {
    List<String> targets =
        namespaces.stream()
            .map(name ->
                "{ targets: ['api.%1$s.svc.cluster.local:8080'], labels: { namespace: %1$s, %2$s: api } }"
                    .formatted(name, label))
            .toList();
    Path alertmanager = NeedsContainers.TOOLS.fetchAlertmanager().toRealPath();
    kubectl.apply(
        "monitoring",
        MeteredShops.manifest("alerting", "")
            .replace("<targets>", String.join(", ", targets))
            .replace("<rules>", String.join(", ", rules))
            .replace(
                "<prometheus>", NeedsContainers.TOOLS.fetchPrometheus().prometheus().toString())
            .replace("<alertmanager-folder>", alertmanager.resolve("../..").normalize().toString())
            .replace("<alertmanager>", alertmanager.getFileName().toString()));
    kubectl.awaitCondition("monitoring", "pod/alerting", "Ready");
  }
}
