package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.controlplane.ClusterEditor;
import dev.tasuki.values.json.Json;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A manifest from Git, with Argo CD's tracking annotation, and the object that it stands for.
 *
 * @param live is a missing node if the cluster has no such object
 */
record DesiredObject(ObjectNode manifest, JsonNode live) {
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  static DesiredObject of(JsonNode written, JsonNode application, ClusterEditor cluster) {
    ObjectNode manifest = written.deepCopy();
    ObjectNode metadata = manifest.withObject("/metadata");
    metadata.putIfAbsent("namespace", application.at("/spec/destination/namespace"));
    String tracking =
        "%s:%s/%s:%s/%s"
            .formatted(
                application.at("/metadata/name").asText(),
                group(manifest),
                manifest.path("kind").asText(),
                metadata.path("namespace").asText(),
                metadata.path("name").asText());
    metadata.withObject("/annotations").put("argocd.argoproj.io/tracking-id", tracking);
    return new DesiredObject(manifest, cluster.find(manifest).orElse(Json.mapper().missingNode()));
  }

  /** Fields that only the cluster has make no difference, unless Git had them before. */
  boolean isSynced() {
    return has(live, change());
  }

  /** What {@code kubectl apply} sends, which is how Argo CD syncs by default. */
  ObjectNode patch() {
    ObjectNode patch = change();
    patch.withObject("/metadata/annotations").put(LAST_APPLIED, Json.write(manifest) + "\n");
    return patch;
  }

  /** The fields by which Argo CD names it in a status. */
  ObjectNode reference() {
    return Json.mapper()
        .createObjectNode()
        .put("group", group(manifest))
        .put("version", manifest.path("apiVersion").asText().replaceFirst(".*/", ""))
        .put("kind", manifest.path("kind").asText())
        .put("namespace", manifest.at("/metadata/namespace").asText())
        .put("name", manifest.at("/metadata/name").asText());
  }

  /** Only a Deployment can be there without being healthy. */
  String health() {
    if (live.isMissingNode()) {
      return "Missing";
    }
    if (!live.path("kind").asText().equals("Deployment")) {
      return "Healthy";
    }
    JsonNode status = live.path("status");
    if (status.path("conditions").findValuesAsText("reason").contains("ProgressDeadlineExceeded")) {
      return "Degraded";
    }
    boolean rolledOut =
        status.path("observedGeneration").asLong() >= live.at("/metadata/generation").asLong()
            && Stream.of("replicas", "updatedReplicas", "availableReplicas")
                .allMatch(count -> status.path(count).asInt() == live.at("/spec/replicas").asInt());
    return rolledOut ? "Healthy" : "Progressing";
  }

  private ObjectNode change() {
    ObjectNode change = manifest.deepCopy();
    removeWhatIsGone(
        change,
        Json.read(
            live.at("/metadata/annotations").path(LAST_APPLIED).asText("{}"), JsonNode.class));
    return change;
  }

  /**
   * Adds to a merge patch that the fields are removed which were there before and which it lacks.
   */
  static void removeWhatIsGone(ObjectNode change, JsonNode before) {
    before.forEachEntry((key, value) -> {
      if (!change.has(key)) {
        change.putNull(key);
      } else if (change.get(key) instanceof ObjectNode inner) {
        removeWhatIsGone(inner, value);
      }
    });
  }

  private static boolean has(JsonNode live, JsonNode wanted) {
    if (wanted.isObject()) {
      return wanted
          .propertyStream()
          .allMatch(field -> has(live.path(field.getKey()), field.getValue()));
    }
    if (wanted.isArray()) {
      return live.size() == wanted.size()
          && IntStream.range(0, wanted.size()).allMatch(i -> has(live.path(i), wanted.path(i)));
    }
    return wanted.isNull() ? live.isMissingNode() : wanted.asText().equals(live.asText());
  }

  private static String group(JsonNode manifest) {
    return manifest.path("apiVersion").asText().replaceFirst("/?[^/]*$", "");
  }
}
