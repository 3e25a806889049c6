package dev.tasuki.e2e.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.ImageRegistry;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shops of {@link MeteredService}, and the Prometheus that scrapes them and the kubelets. */
record MeteredShops(ContainerCluster cluster) {
  /** On the API server. */
  static final String PROMETHEUS = "/api/v1/namespaces/monitoring/services/prometheus:9090/proxy";

  private static final Duration PATIENCE = Duration.ofMinutes(6);

  /** The first has Prometheus. */
  List<String> nodes() {
    return kubectl()
        .get("", "nodes")
        .path("items")
        .valueStream()
        .map(node -> node.at("/metadata/name").asText())
        .toList();
  }

  void monitor(Collection<String> shops) throws IOException {
    List<Map<String, Object>> kubelets =
        kubectl()
            .get("", "nodes")
            .path("items")
            .valueStream()
            .map(node ->
                Map.of(
                    "targets", List.of(node.at("/status/addresses/0/address").asText() + ":10250"),
                    "labels", Map.of("node", node.at("/metadata/name").asText())))
            .toList();
    List<String> pods = shops.stream().map("scraped.%s.svc.cluster.local"::formatted).toList();
    kubectl()
        .apply(
            "monitoring",
            manifest("monitoring", nodes().getFirst())
                .replace(
                    "<prometheus>", NeedsContainers.TOOLS.fetchPrometheus().prometheus().toString())
                .replace("<kubelets>", Json.write(kubelets))
                .replace("<pods>", Json.write(pods)));
    kubectl().awaitCondition("monitoring", "deployment/prometheus", "Available");
  }

  void restartPrometheus() {
    kubectl().run("rollout", "restart", "--namespace=monitoring", "deployment/prometheus");
    kubectl().run("rollout", "status", "--namespace=monitoring", "deployment/prometheus");
  }

  /** With this CPU limit for its api. */
  void open(String shop, String node, String cpu) throws IOException {
    cluster
        .node(node)
        .run("sh", "-ec", "mkdir /tmp/$0; mount -t tmpfs -o size=256m data /tmp/$0", shop)
        .ofSuccess();
    kubectl()
        .apply(
            shop,
            manifest("shop", node)
                .replace("<shop>", shop)
                .replace("<cpu>", cpu)
                .replace("<java>", System.getProperty("java.home")));
    kubectl()
        .run(
            "create",
            "configmap",
            "classes",
            "--namespace=" + shop,
            "--from-file=" + resource("MeteredService.class"));
  }

  /** From now on its visitors send this query. */
  void visit(String shop, String query) {
    kubectl().awaitCondition(shop, "deployment/web", "Available");
    kubectl()
        .run(
            "get",
            "--raw=/api/v1/namespaces/%s/services/web:management/proxy/visit?%s"
                .formatted(shop, query));
  }

  /** Gives its api a new image, and these variables. */
  void release(String shop, Map<String, String> variables) {
    List<Map<String, String>> env =
        variables.entrySet().stream()
            .map(one -> Map.of("name", one.getKey(), "value", one.getValue()))
            .toList();
    kubectl()
        .run(
            "patch",
            "--namespace=" + shop,
            "deployment/api",
            "--patch=spec: { template: { spec: { containers: [{ name: api, image: '%s/app:v2', env: %s }] } } }"
                .formatted(ImageRegistry.ADDRESS, Json.write(env)));
  }

  /** Waits until Prometheus has scraped a kubelet so many more times, once in five seconds. */
  void awaitScrapes(int more) {
    double wanted = scrapes() + more;
    assertThat(Await.until(PATIENCE, () -> scrapes() >= wanted))
        .as("%d more scrapes", more)
        .isTrue();
  }

  private double scrapes() {
    return ask("query?query="
            + URLEncoder.encode("max(count_over_time(up{job='kubelet'}[2h]))", UTF_8))
        .at("/result/0/value/1")
        .asDouble();
  }

  /** The labels of the shop's alert, while it fires. */
  Optional<JsonNode> alert(String shop) {
    return ask("alerts")
        .path("alerts")
        .valueStream()
        .filter(alert -> alert.path("state").asText().equals("firing"))
        .map(alert -> alert.path("labels"))
        .filter(labels -> labels.path("namespace").asText().equals(shop))
        .findFirst();
  }

  Kubectl kubectl() {
    return cluster.kubectl();
  }

  private JsonNode ask(String what) {
    return Json.read(
            kubectl().run("get", "--raw=" + PROMETHEUS + "/api/v1/" + what), JsonNode.class)
        .path("data");
  }

  static String manifest(String name, String node) throws IOException {
    return Files.readString(resource("/metered/" + name + ".yaml"))
        .replace("<lib64>", Files.exists(Path.of("/lib64")) ? "/lib64" : "/lib")
        .replace("<node>", node);
  }

  private static Path resource(String name) {
    return Path.of(URI.create(MeteredShops.class.getResource(name).toString()));
  }
}
