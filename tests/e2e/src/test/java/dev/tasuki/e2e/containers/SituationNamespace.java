package dev.tasuki.e2e.containers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The namespace of one situation: takes the steps that bring it about, and counts its pods. */
final class SituationNamespace implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final RealCluster api;
  private final ContainerCluster cluster;
  private final String name;
  private final List<String> nodes;
  private final Map<String, ObjectNode> workloads = new LinkedHashMap<>();
  private String pod = "";

  SituationNamespace(Sandbox sandbox, String name) {
    this.api = (RealCluster) sandbox.kubernetes();
    this.cluster = ContainerCluster.of(api);
    this.name = name;
    this.nodes =
        api.nodes().stream()
            .filter(SituationNamespace::ready)
            .map(node -> node.at("/metadata/name").asText())
            .toList();
    apply(Situation.defaults("/settings"));
  }

  void take(JsonNode steps) throws IOException {
    for (JsonNode step : steps) {
      String verb = step.isTextual() ? step.asText() : step.fieldNames().next();
      JsonNode with = filled(step.isTextual() ? step : step.path(verb));
      switch (verb) {
        case "deploy" -> deploy(with);
        case "job" -> startJob(with);
        case "apply" -> apply(with);
        case "kubectl" -> kubectl(with.valueStream().map(JsonNode::asText).toArray(String[]::new));
        case "set" ->
            kubectl("patch", "configmap/settings", "--patch={\"data\":%s}".formatted(with));
        case "ready" -> awaitReady();
        case "replace" -> kubectl("delete", "pod", pod);
        case "shows" -> awaitShown(Pattern.compile(with.asText()));
        case "tag" -> cluster.registry().tag(cluster.registry().digest("app:v1"), with.asText());
        case "delete-tag" -> cluster.registry().deleteTag(with.asText());
        case "stop-kubelet" -> api.nodeReady(with.asText(), false);
        case "fill-disk" -> cluster.node(with.asText()).fillDisk();
        case "fill-memory" -> cluster.node(with.asText()).fillMemory();
        case "relieve" -> relieve(with.asText());
        default -> throw new IllegalArgumentException("there is no step " + verb);
      }
    }
  }

  /** With the values of its placeholders. */
  JsonNode filled(JsonNode written) {
    return Json.read(
        written
            .toString()
            .replace("$NS", name)
            .replace("$N1", nodes.getFirst())
            .replace("$N2", nodes.getLast())
            .replace("$POD_NAME", pod),
        JsonNode.class);
  }

  /** The pods that a Service would send requests to. */
  long serving() {
    return servingPods().count();
  }

  /** Without those that are only Ready between two crashes. */
  long servingSteadily() {
    return servingPods().filter(one -> !restarted(one)).count();
  }

  String restartedPod() {
    return podsOf("api").stream()
        .filter(SituationNamespace::restarted)
        .findFirst()
        .orElseThrow()
        .at("/metadata/name")
        .asText();
  }

  @Override
  public void close() {
    kubectl("delete", "namespace", name, "--wait=false");
  }

  private void deploy(JsonNode change) {
    String app = change.path("name").asText("api");
    ObjectNode workload =
        workloads.computeIfAbsent(
            app,
            _ ->
                Json.read(
                    Situation.defaults("/workload").toString().replace("$APP", app),
                    ObjectNode.class));
    if (change.has("kind")) {
      workload.set("kind", change.path("kind"));
    }
    edit(workload.withObject("/spec"), change);
    if (workload.path("kind").asText().equals("DaemonSet")) {
      workload.withObject("/spec").remove("replicas");
    }
    apply(workload);
  }

  private void startJob(JsonNode change) {
    JsonNode cronJob = Situation.defaults("/cronJob");
    edit(cronJob.withObject("/spec/jobTemplate/spec"), change);
    apply(cronJob);
    kubectl("create", "job", "nightly-1", "--from=cronjob/nightly");
  }

  private static void edit(ObjectNode spec, JsonNode change) {
    ObjectNode container = (ObjectNode) spec.at("/template/spec/containers/0");
    change.path("spec").forEachEntry(spec::set);
    change.path("pod").forEachEntry(spec.withObject("/template/spec")::set);
    change.path("container").forEachEntry(container::set);
    if (change.has("first")) {
      container.putArray("args").add(change.path("first"));
    }
    if (change.has("beside")) {
      spec.withArray("/template/spec/containers").add(change.path("beside"));
    }
  }

  private void awaitReady() {
    await("all pods are Ready", () -> workloads.values().stream().allMatch(this::rolledOut));
    pod = podsOf("api").getFirst().at("/metadata/name").asText();
  }

  private boolean rolledOut(JsonNode workload) {
    String app = workload.at("/metadata/name").asText();
    String kind = workload.path("kind").asText().toLowerCase(Locale.ROOT);
    JsonNode seen = read("/apis/apps/v1/namespaces/%s/%ss/%s".formatted(name, kind, app));
    int wanted = workload.at("/spec/replicas").asInt(nodes.size());
    List<String> counts =
        kind.equals("daemonset")
            ? List.of("updatedNumberScheduled", "numberAvailable")
            : List.of("updatedReplicas", "availableReplicas");
    return seen.at("/metadata/generation").equals(seen.at("/status/observedGeneration"))
        && counts.stream().allMatch(count -> seen.path("status").path(count).asInt() == wanted)
        && podsOf(app).size() == wanted;
  }

  private void awaitShown(Pattern pattern) {
    await(
        "it shows " + pattern,
        () -> pattern.matcher(list("pods").toString() + list("events")).find());
  }

  private void relieve(String node) {
    cluster.node(node).relieve();
    await(node + " has no taint", () -> api.node(node).orElseThrow().at("/spec/taints").isEmpty());
  }

  private void await(String what, BooleanSupplier condition) {
    if (!Await.until(PATIENCE, condition)) {
      throw new IllegalStateException(
          "not in time: %s%n%s".formatted(what, kubectl("get", "pods,events")));
    }
  }

  private Stream<JsonNode> servingPods() {
    return list("pods?labelSelector=app").stream()
        .filter(one -> ready(one) && !one.path("metadata").has("deletionTimestamp"));
  }

  private static boolean restarted(JsonNode pod) {
    return pod.findValues("restartCount").stream().anyMatch(count -> count.asInt() > 0);
  }

  private static boolean ready(JsonNode object) {
    return object
        .at("/status/conditions")
        .valueStream()
        .anyMatch(one ->
            one.path("type").asText().equals("Ready")
                && one.path("status").asText().equals("True"));
  }

  private List<JsonNode> podsOf(String app) {
    return list("pods?labelSelector=app%3D" + app);
  }

  private List<JsonNode> list(String resource) {
    return read("/api/v1/namespaces/" + name + "/" + resource).path("items").valueStream().toList();
  }

  private JsonNode read(String path) {
    return api.find(path).orElseThrow();
  }

  private void apply(JsonNode object) {
    cluster.kubectl().apply(name, object.toString());
  }

  private String kubectl(String... arguments) {
    return cluster
        .kubectl()
        .run(
            Stream.concat(Stream.of("--namespace=" + name), Stream.of(arguments))
                .toArray(String[]::new));
  }
}
