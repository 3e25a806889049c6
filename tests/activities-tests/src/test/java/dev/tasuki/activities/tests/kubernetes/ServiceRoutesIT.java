package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.kubernetes.access.UserKubeconfig;
import dev.tasuki.activities.systems.service.JsonEndpoint;
import dev.tasuki.activities.systems.service.ServiceAddress;
import dev.tasuki.activities.systems.service.ServiceConnector;
import dev.tasuki.activities.systems.service.ServiceSearch;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.process.MonitoringServers;
import dev.tasuki.sandbox.tools.NeededTool;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.problem.CauseText;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Finds Services on a real API server, and forwards a port to a real Alertmanager. */
final class ServiceRoutesIT {
  private static final String STATUS = "/api/v2/status";
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  @TempDir private Path folder;

  private void service(String name, String spec) {
    shop.create(
        "apiVersion: v1\nkind: Service\nmetadata: { name: %s }\nspec: { %s }"
            .formatted(name, spec));
  }

  @Test
  void servicesCountOnceForEachWorkloadBehindThem() {
    shop.statefulSet("main", 2);
    shop.statefulSet("team", 1);
    shop.awaitRunning(3);
    String ports = "ports: [{ port: 9093 }], ";
    service("am", ports + "selector: { app: main }");
    service("am-1", ports + "selector: { statefulset.kubernetes.io/pod-name: main-1 }");
    service("a-mesh", ports + "clusterIP: None, selector: { app: main }");
    ServiceSearch search = new ServiceSearch(shop.client(), _ -> true, _ -> true);
    assertThat(search.in(shop.namespace())).extracting(ServiceAddress::name).containsExactly("am");

    service("am-operated", ports + "clusterIP: None, selector: { app: team }");
    service("restarting", ports + "selector: { app: other }");
    assertThat(search.in(shop.namespace()))
        .extracting(ServiceAddress::name)
        .containsExactly("am", "restarting", "am-operated");
  }

  private KubernetesClient userWhoMayUse(String... resources) throws IOException {
    String name = shop.namespace() + "-" + resources.length;
    ApiAccess access =
        shop.plane()
            .identity(
                name,
                Stream.of(resources)
                    .map(one -> new Permission.Rbac("", one, List.of("get", "list", "create")))
                    .toList());
    Path file = Files.writeString(folder.resolve(name), access.kubeconfig("real"));
    return new UserKubeconfig(Optional.of(file), Optional.empty(), Map.of()).connect();
  }

  @Test
  void withoutTheProxyAPortIsForwardedIfTheUserHasThatRight() throws IOException {
    shop.create(
        """
        apiVersion: v1
        kind: Pod
        metadata: { name: am, labels: { app: am } }
        spec: { nodeName: %s, containers: [{ name: main, image: nothing, ports: [{ name: web, containerPort: 9093 }] }] }
        """
            .formatted(shop.node(1)));
    service("am", "selector: { app: am }, ports: [{ port: 80, targetPort: web }]");
    shop.awaitRunning(1);
    ServiceAddress address = new ServiceAddress(shop.namespace(), "am", 80, "");
    Path program = NeededTool.fetch("Alertmanager", ToolsCache::fetchAlertmanager).get();
    // The answer then takes many WebSocket messages.
    String longName = "x".repeat(300_000);
    String settings =
        "{ route: { receiver: a }, receivers: [{ name: a }, { name: " + longName + " }] }";

    try (KubernetesClient viewer = userWhoMayUse("services", "pods");
        KubernetesClient forwarder = userWhoMayUse("services", "pods", "pods/portforward")) {
      JsonEndpoint endpoint;
      try (var _ =
          MonitoringServers.alertmanager(program, folder, shop.plane().forwardedPort(), settings)) {
        endpoint = ServiceConnector.of(forwarder, Map.of()).connect(address, STATUS, PATIENCE);

        assertThat(endpoint.get(STATUS + "?" + longName).at("/config/original").asText())
            .contains(longName);
        assertThatThrownBy(() -> endpoint.get("/nothing")).hasMessageContaining("404");
        assertThatThrownBy(
                () -> ServiceConnector.of(viewer, Map.of()).connect(address, STATUS, PATIENCE))
            .hasMessageContainingAll("403", "pods/portforward is denied");
      }
      assertThatThrownBy(() -> endpoint.get(STATUS))
          .matches(failure -> !CauseText.isTimeout(failure), "fails without waiting");
    }
  }
}
