package dev.tasuki.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A shop as it runs in its namespace, and what its customers get. */
final class TeamShop {
  static final Duration PATIENCE = Duration.ofMinutes(4);

  private final RealCluster cluster;
  private final String name;

  TeamShop(RealCluster cluster, String name) {
    this.cluster = cluster;
    this.name = name;
    cluster.create("/api/v1/namespaces", Map.of("metadata", Map.of("name", name)));
  }

  static void await(String what, BooleanSupplier condition) {
    assertThat(Await.until(PATIENCE, condition)).as("in time: %s", what).isTrue();
  }

  /** Of its namespace, its repository and what deploys it. */
  String name() {
    return name;
  }

  /** The namespace of the team's other applications. */
  String others() {
    return name + "-others";
  }

  RealCluster cluster() {
    return cluster;
  }

  /** The values of {@link ShopFiles} that the cluster has now. */
  Map<String, String> values() {
    JsonNode api = api();
    JsonNode selector = core("services/api").at("/spec/selector");
    String labels =
        selector
            .propertyStream()
            .map(one -> one.getKey() + ": " + one.getValue().asText())
            .collect(Collectors.joining(", "));
    return Map.of(
        "image", tag(api),
        "limit", api.at("/spec/template/spec/containers/0/resources/limits/memory").asText(),
        "port", core("configmaps/api-settings").at("/data/STORE_PORT").asText(),
        "selector", selector.size() > 1 ? "{ " + labels + " }" : labels,
        "replicas", api.at("/spec/replicas").asText(),
        "deadline", api.at("/spec/progressDeadlineSeconds").asText(),
        "frontend", tag(deployment("frontend")));
  }

  void awaitValues(Map<String, String> wanted) {
    var _ = Await.until(PATIENCE, () -> wanted.entrySet().containsAll(values().entrySet()));
    assertThat(wanted).as("what the cluster has").containsAllEntriesOf(values());
  }

  /**
   * Waits until no rollout is left, and so many customers in a row have been served, or have not.
   */
  void awaitCustomers(int count, boolean served) {
    await("the rollouts are complete", this::rolledOut);
    AtomicInteger inARow = new AtomicInteger();
    await(
        count + " customers are " + (served ? "served" : "not served"),
        () ->
            inARow.accumulateAndGet(
                    servesNextCustomer() == served ? 1 : 0, (sum, one) -> (sum + one) * one)
                >= count);
  }

  /** Whether the first request that begins after this call gets through all three. */
  boolean servesNextCustomer() {
    long now = Instant.now().getEpochSecond();
    await("the frontend runs", () -> rolledOut(deployment("frontend")));
    AtomicReference<JsonNode> last = new AtomicReference<>(Json.mapper().missingNode());
    await(
        "a customer comes", () -> last.updateAndGet(_ -> customer()).path("began").asLong() > now);
    return last.get().path("served").asBoolean();
  }

  boolean rolloutIsStuck() {
    return api()
        .at("/status/conditions")
        .findValuesAsText("reason")
        .contains("ProgressDeadlineExceeded");
  }

  /** The name of a pod of the api that has been restarted more than once. */
  Optional<String> crashingPod() {
    return pods("api").stream()
        .filter(pod -> pod.at("/status/containerStatuses/0/restartCount").asInt() > 1)
        .map(pod -> pod.at("/metadata/name").asText())
        .findFirst();
  }

  List<JsonNode> pods(String app) {
    return core("pods?labelSelector=app%3D" + app).path("items").valueStream().toList();
  }

  /** A missing node if nothing is there. */
  JsonNode read(String path) {
    return cluster.find(path).orElse(Json.mapper().missingNode());
  }

  void apply(String yaml) {
    cluster.editor().apply(ShownConfiguration.yaml(yaml));
  }

  void annotate(String path, String key, String value) {
    cluster.editor().patch(path, Map.of("metadata", Map.of("annotations", Map.of(key, value))));
  }

  /** Its Deployment, or its Rollout. */
  JsonNode api() {
    JsonNode deployment = deployment("api");
    return deployment.isMissingNode()
        ? read("/apis/argoproj.io/v1alpha1/namespaces/" + name + "/rollouts/api")
        : deployment;
  }

  private JsonNode customer() {
    String pod = pods("frontend").getFirst().at("/metadata/name").asText();
    return core("pods/" + pod + ":8000/proxy/customer");
  }

  private boolean rolledOut() {
    return rolledOut(api()) && rolledOut(deployment("frontend")) && rolledOut(deployment("store"));
  }

  private boolean rolledOut(JsonNode workload) {
    int wanted = workload.at("/spec/replicas").asInt(-1);
    JsonNode status = workload.path("status");
    return status.path("observedGeneration").asLong()
            == workload.at("/metadata/generation").asLong()
        && Stream.of("replicas", "updatedReplicas", "availableReplicas")
            .allMatch(count -> status.path(count).asInt() == wanted)
        && pods(workload.at("/metadata/name").asText()).size() == wanted;
  }

  private JsonNode deployment(String app) {
    return read("/apis/apps/v1/namespaces/" + name + "/deployments/" + app);
  }

  private JsonNode core(String path) {
    return read("/api/v1/namespaces/" + name + "/" + path);
  }

  private static String tag(JsonNode workload) {
    return workload.at("/spec/template/spec/containers/0/image").asText().replaceFirst(".*:", "");
  }
}
