package dev.tasuki.activities.tests.pasted;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.controlplane.Logins;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/** A real control plane with three nodes and the objects of {@code shop.yaml}. */
final class ShopCluster implements ComparedSystem, AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** A constraint on a label that no node has switches the default spreading off. */
  private static final String PLACEMENT =
      """
      topologySpreadConstraints: [{ maxSkew: 1, topologyKey: none, whenUnsatisfiable: ScheduleAnyway }], \
      affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [ \
      { weight: 100, preference: { matchFields: [{ key: metadata.name, operator: In, values: [node-1] }] } }, \
      { weight: 50, preference: { matchFields: [{ key: metadata.name, operator: In, values: [node-2] }] } }] } }\
      """;

  final Path kubeconfig;
  final Path kubectl;
  private final ControlPlane plane;
  private final KubernetesClient client;
  private final Map<String, HasMetadata> manifests = new TreeMap<>();
  private final Map<String, Node> nodes = new TreeMap<>();
  private ClusterContents start;
  private ClusterContents last;

  ShopCluster(KubernetesPrograms programs, Path folder) throws IOException {
    kubectl = programs.kubectl();
    plane = ControlPlane.start(programs, folder.resolve("plane"));
    String access = new Logins(plane.admin(), plane.admin()).kubeconfig("real");
    kubeconfig = Files.writeString(folder.resolve("kubeconfig"), access);
    client = new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(access)).build();
    plane.namespace("shop");
    plane
        .nodes("node-", 3)
        .forEach(name -> nodes.put("Node/" + name, client.nodes().withName(name).get()));
    for (String yaml : PastedLinesIT.resource("shop.yaml").split("\n---\n", -1)) {
      HasMetadata object =
          client.getKubernetesSerialization().unmarshal(yaml.replace("POD }", PLACEMENT + " }"));
      manifests.put(object.getKind() + "/" + object.getMetadata().getName(), object);
    }
    start = create(manifests.keySet());
    last = start;
  }

  /** Makes only those objects anew that the last line has changed, which saves most of the time. */
  @Override
  public String prepare(String line) {
    Set<String> changed = last.changedSince(start);
    for (String name : changed) {
      if (nodes.containsKey(name)) {
        restore(nodes.get(name));
      } else {
        last.path(name)
            .ifPresent(path -> client.raw(path + "?propagationPolicy=Background", "DELETE", null));
      }
    }
    if (!changed.isEmpty()) {
      var _ = atRest();
      start = create(changed);
      last = start;
    }
    return line;
  }

  private void restore(Node first) {
    client
        .nodes()
        .withName(first.getMetadata().getName())
        .edit(node -> {
          node.setSpec(first.getSpec());
          node.getMetadata().setLabels(first.getMetadata().getLabels());
          node.getMetadata().setAnnotations(first.getMetadata().getAnnotations());
          return node;
        });
  }

  private ClusterContents create(Set<String> names) {
    names.stream()
        .filter(manifests::containsKey)
        .forEach(name -> client.resource(manifests.get(name)).inNamespace("shop").create());
    if (names.contains("Deployment/api")) {
      var _ = atRest();
      client.apps().deployments().inNamespace("shop").withName("api").updateImage("shop/api:1.4.2");
    }
    return atRest();
  }

  @Override
  public List<String> holds() {
    last = atRest();
    return last.comparable(start);
  }

  private ClusterContents atRest() {
    AtomicReference<ClusterContents> now = new AtomicReference<>();
    boolean rests =
        Await.until(
            PATIENCE,
            () -> {
              now.set(read());
              return now.get().moving().isEmpty();
            });
    assertThat(rests).as("still moving: %s", now.get().moving()).isTrue();
    return now.get();
  }

  private ClusterContents read() {
    List<ClusterContents.Stored> all = new ArrayList<>();
    for (String path : ClusterContents.LISTS) {
      JsonNode list = Json.read(client.raw(path), JsonNode.class);
      String kind = list.path("kind").asText().replaceFirst("List$", "");
      list.path("items")
          .forEach(item -> all.add(new ClusterContents.Stored(path, kind, (ObjectNode) item)));
    }
    return new ClusterContents(all);
  }

  @Override
  public void close() {
    client.close();
    plane.close();
  }
}
