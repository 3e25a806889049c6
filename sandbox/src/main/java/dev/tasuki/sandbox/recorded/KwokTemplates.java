package dev.tasuki.sandbox.recorded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts recorded statuses into kwok's stages, as Go templates that fill in names and times. */
public final class KwokTemplates {
  private static final Pattern LINE =
      Pattern.compile("(?m)RECORDED (\\S+)(?: after (\\d+) restarts)?$");
  private static final String IMAGE_ID =
      "{{ regexReplaceAll `(:[^/@]*)?(@.*)?$` $c.image `` }}@{{ if contains `@` $c.image }}"
          + "{{ last (splitList `@` $c.image) }}{{ else }}sha256:{{ sha256sum $c.image }}{{ end }}";

  private KwokTemplates() {}

  /** Replaces each {@code RECORDED NAME}, which may end with {@code after N restarts}. */
  public static String fill(String stages) {
    return LINE.matcher(stages)
        .replaceAll(line -> {
          RecordedStatus status = RecordedStatus.named(line.group(1));
          if (line.group(2) != null) {
            status = status.restarts(Integer.parseInt(line.group(2)));
          }
          return Matcher.quoteReplacement(
              line.group(1).startsWith("pod/") ? pod(status) : node(status));
        });
  }

  /** Addresses and sizes are those that kwok has for the node. */
  private static String node(RecordedStatus recorded) {
    ObjectNode status = now(recorded.of(Json.mapper().createObjectNode()));
    for (String size : List.of("allocatable", "capacity")) {
      status.put(size, "SIZE " + size);
    }
    status.withObject("/daemonEndpoints/kubeletEndpoint").put("Port", "PORT");
    for (JsonNode address : status.path("addresses")) {
      boolean name = address.path("type").asText().equals("Hostname");
      ((ObjectNode) address).put("address", name ? "{{ NodeName }}" : "{{ NodeIP }}");
    }
    return "{{ $now := Now }}"
        + status
            .toString()
            .replace("\"PORT\"", " {{ NodePort }}")
            .replaceAll("\"SIZE (\\w+)\"", " {{ toJson (.status.$1 | default \\$size) }}");
  }

  private static String pod(RecordedStatus recorded) {
    Map<String, String> container = Map.of("name", "{{ $c.name }}", "image", "{{ $c.image }}");
    JsonNode pod =
        Json.mapper()
            .valueToTree(
                Map.of(
                    "metadata",
                    Map.of(
                        "name", "{{ $.metadata.name }}",
                        "namespace", "{{ $.metadata.namespace }}",
                        "uid", "{{ $.metadata.uid }}"),
                    "spec",
                    Map.of(
                        "containers",
                        List.of(container, container),
                        "ephemeralContainers",
                        List.of(container))));
    ObjectNode status = now(recorded.of(pod));
    if (status.has(RecordedPod.EPHEMERAL)) {
      // They join a pod whose other containers stay as they are.
      return "{{ $now := Now }}{\"%s\":[{{ range $i, $c := .spec.ephemeralContainers }}{{ if $i }},{{ end }}%s{{ end }}]}"
          .formatted(RecordedPod.EPHEMERAL, container(status.path(RecordedPod.EPHEMERAL).path(0)));
    }
    JsonNode containers = status.replace("containerStatuses", status.textNode("CONTAINERS"));
    String each =
        "[{{ range $i, $c := .spec.containers }}{{ if $i }},%s{{ else }}%s{{ end }}{{ end }}]"
            .formatted(container(containers.get(1)), container(containers.get(0)));
    String gates =
        "{{ range .spec.readinessGates }}"
            + "{\"type\":\"{{ .conditionType }}\",\"status\":\"True\",\"lastTransitionTime\":\"{{ $now }}\"},"
            + "{{ end }}";
    return "{{ $now := Now }}{{ $c := index .spec.containers 0 }}"
        + status
            .toString()
            .replace("\"CONTAINERS\"", each)
            .replace("\"conditions\":[", "\"conditions\":[" + gates);
  }

  private static String container(JsonNode status) {
    return ((ObjectNode) status)
        .put("imageID", IMAGE_ID)
        .toString()
        .replace("\"resources\":{}", "\"resources\": {{ toJson ($c.resources | default dict) }}");
  }

  /** Sets all timestamps to now, since kwok applies a stage in a single step. */
  private static ObjectNode now(ObjectNode status) {
    return RecordedStatus.times(status, _ -> "{{ $now }}");
  }
}
