package dev.tasuki.sandbox.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.kubernetes.KubernetesCluster;
import dev.tasuki.sandbox.recorded.RecordedStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A control plane whose kubelets kwok simulates. */
final class SimulatedNodes implements RunningCluster {
  private static final String NODES = "/api/v1/nodes";
  private static final String UNHEALTHY = "tasuki.dev/unhealthy";

  private final ControlPlane plane;
  private final ApiServer api;

  SimulatedNodes(ControlPlane plane) {
    this.plane = plane;
    this.api = new ApiServer(plane.admin());
  }

  @Override
  public List<ChildProcess> processes() {
    return plane.processes();
  }

  @Override
  public ApiAccess admin() {
    return plane.admin();
  }

  @Override
  public KubernetesCluster.ForPeople forPeople(String context) {
    return new KubernetesCluster.ForPeople(plane.person().kubeconfig(context), plane.kubectl());
  }

  /** Its status is for kwok to write. */
  @Override
  public void addNode(JsonNode node) {
    ObjectNode bare = node.deepCopy();
    bare.remove("status");
    api.create(NODES, bare.put("apiVersion", "v1").put("kind", "Node"));
  }

  @Override
  public void nodeReady(String name, boolean ready) {
    Map<String, Object> annotations = new TreeMap<>();
    // kwok leaves a node alone that has it, and fixes it when it is gone.
    annotations.put(UNHEALTHY, ready ? null : "true");
    JsonNode node =
        api.merge(NODES + "/" + name, Map.of("metadata", Map.of("annotations", annotations)));
    if (!ready) {
      api.merge(
          NODES + "/" + name + "/status",
          Map.of("status", RecordedStatus.named("node/not-ready").of(node)));
    }
  }

  /** There is no machine. */
  @Override
  public void powerOff(String name) {}

  @Override
  public String imageOf(String workload) {
    return "registry.example/" + workload + ":1";
  }

  @Override
  public void log(List<String> lines) {
    try {
      Files.write(
          plane.containerLog(),
          lines.stream().map(line -> Instant.now() + " stdout F " + line).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    plane.close();
  }
}
