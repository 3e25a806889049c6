package dev.tasuki.sandbox.recorded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;

/**
 * Fits the status of a recorded pod, which has one container, to another pod. What was recorded
 * happens to the first container; the others run, or start and end with it.
 */
record RecordedPod(JsonNode pod, Instant now) {
  private static final String MAIN = "containerStatuses";
  static final String EPHEMERAL = "ephemeralContainerStatuses";
  private static final String INIT = "initContainerStatuses";

  /** The status fields that come only from the pod itself, never from the recorded pod. */
  private static final List<String> OWN =
      List.of("hostIP", "hostIPs", "podIP", "podIPs", "qosClass");

  /** The container that a recording is about. */
  static JsonNode subject(JsonNode status) {
    return status.path(status.has(INIT) ? INIT : MAIN).path(0);
  }

  ObjectNode adapt(ObjectNode recorded) {
    JsonNode containers = pod.at("/spec/containers");
    JsonNode inits = pod.at("/spec/initContainers");
    if (recorded.has(INIT) && inits.isEmpty()) {
      throw new IllegalArgumentException("this status needs a pod with an init container");
    }
    ObjectNode status =
        RecordedStatus.texts(
            recorded,
            text ->
                text.replace("[main]", "[" + containers.at("/0/name").asText() + "]")
                    .replace("[init]", "[" + inits.at("/0/name").asText() + "]"));
    status.remove(OWN);
    OWN.stream()
        .filter(pod.path("status")::has)
        .forEach(field -> status.set(field, pod.path("status").get(field).deepCopy()));
    // No simulated kubelet would keep it up to date.
    status.findParents("observedGeneration").forEach(RecordedPod::forgetGeneration);
    status.path("conditions").forEach(RecordedPod::forgetGeneration);
    if (recorded.has(MAIN)) {
      JsonNode first = recorded.path(MAIN).path(0);
      boolean together =
          status.path("phase").asText().matches("Succeeded|Failed")
              || first
                  .at("/state/waiting/reason")
                  .asText()
                  .matches("ContainerCreating|PodInitializing");
      status.set(MAIN, each(containers, first, together ? first : container("pod/ready")));
    }
    if (recorded.has(INIT)) {
      status.set(INIT, each(inits, subject(recorded), recorded.path(MAIN).path(0)));
    } else if (recorded.has(MAIN) && !inits.isEmpty()) {
      JsonNode done = container("pod/completed").put("ready", true);
      status.set(INIT, each(inits, done, done));
    }
    if (recorded.has(EPHEMERAL)) {
      JsonNode debug = recorded.path(EPHEMERAL).path(0);
      status.set(EPHEMERAL, each(pod.at("/spec/ephemeralContainers"), debug, debug));
    }
    return status;
  }

  private static void forgetGeneration(JsonNode holder) {
    ((ObjectNode) holder).remove("observedGeneration");
  }

  private ObjectNode container(String recording) {
    return (ObjectNode) subject(RecordedStatus.named(recording).at(pod, now));
  }

  private ArrayNode each(JsonNode containers, JsonNode first, JsonNode others) {
    ArrayNode statuses = ((ObjectNode) first).arrayNode();
    containers.forEach(container ->
        statuses.add(named((ObjectNode) (statuses.isEmpty() ? first : others), container)));
    return statuses;
  }

  private ObjectNode named(ObjectNode recorded, JsonNode container) {
    String name = container.path("name").asText();
    String image = container.path("image").asText();
    JsonNode meta = pod.path("metadata");
    String place =
        "container=%s pod=%s_%s(%s)"
            .formatted(
                name,
                meta.path("name").asText(),
                meta.path("namespace").asText(),
                meta.path("uid").asText());
    ObjectNode status =
        RecordedStatus.texts(
            recorded,
            text ->
                text.replace(recorded.path("image").asText(), image)
                    .replaceFirst("container=\\S+ pod=\\S+", Matcher.quoteReplacement(place)));
    status.put("name", name);
    if (!status.path("imageID").asText().isEmpty()) {
      status.put("imageID", imageId(image));
    }
    status.remove("allocatedResources");
    if (status.has("resources")) {
      JsonNode resources = container.path("resources");
      status.set("resources", resources.isObject() ? resources.deepCopy() : status.objectNode());
      if (resources.has("requests")) {
        status.set("allocatedResources", resources.get("requests").deepCopy());
      }
    }
    return status;
  }

  /** Each image has a digest of its own: the one that it names, or that of its name. */
  private static String imageId(String image) {
    int at = image.indexOf('@');
    String repository = (at < 0 ? image : image.substring(0, at)).replaceFirst(":[^/]*$", "");
    return at < 0
        ? repository + "@sha256:" + Hashing.sha256().hashString(image, StandardCharsets.UTF_8)
        : repository + image.substring(at);
  }
}
