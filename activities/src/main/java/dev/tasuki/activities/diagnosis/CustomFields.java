package dev.tasuki.activities.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.diagnosis.path.Routes;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.CustomResource;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Nobody knows what a custom resource holds, so only this is kept: its state, what it refers to,
 * whether its schedule is on, and where a route leads.
 */
final class CustomFields {
  private static final int MOST = 20;
  private static final int DEPTH = 4;

  private CustomFields() {}

  static ObjectNode of(String kind, ObjectNode item) {
    ObjectNode kept = Json.mapper().createObjectNode();
    ObjectNode metadata = item.withObjectProperty("metadata");
    if (metadata.path("annotations") instanceof ObjectNode notes) {
      notes.retain(Workload.INTENDED, "ingressclass.kubernetes.io/is-default-class");
    }
    kept.set("metadata", metadata);
    kept.set("status", status(item));
    if (item.path("spec") instanceof ObjectNode spec) {
      kept.set("spec", Routes.isRoute(kind) ? route(spec) : spec(spec));
    }
    return kept;
  }

  private static ObjectNode status(ObjectNode item) {
    JsonNode status = item.path("status");
    ObjectNode kept = Json.mapper().createObjectNode();
    ArrayNode conditions = kept.putArray("conditions");
    for (JsonNode list : status.findValues("conditions")) {
      ApiFields.list(list).stream()
          .filter(JsonNode::isObject)
          .limit(MOST)
          .forEach(condition ->
              conditions.add(
                  ((ObjectNode) condition)
                      .retain("type", "status", "reason", "message", "lastTransitionTime")));
    }
    CustomResource.PHASES.stream()
        .map(pointer -> item.at(pointer).asText(""))
        .filter(word -> word.matches("[A-Za-z_ ]{1,40}"))
        .findFirst()
        .ifPresent(word -> kept.put("phase", word));
    Stream.of("/message", "/applicationState/errorMessage")
        .map(status::at)
        .filter(JsonNode::isTextual)
        .findFirst()
        .ifPresent(message -> kept.set("message", message));
    status
        .propertyStream()
        .filter(field ->
            field.getKey().startsWith("last")
                && ApiFields.time(field.getValue()).isAfter(Instant.EPOCH))
        .limit(MOST)
        .forEach(field -> kept.set(field.getKey(), field.getValue()));
    return kept;
  }

  private static ObjectNode spec(ObjectNode spec) {
    ObjectNode kept = references(spec, DEPTH);
    CustomResource.SCHEDULES.stream().filter(spec::has).forEach(field -> kept.put(field, ""));
    CustomResource.SWITCHES.stream()
        .filter(field -> spec.path(field).isBoolean())
        .forEach(field -> kept.set(field, spec.path(field)));
    return kept.setAll(names(spec, "gatewayClassName"));
  }

  private static ObjectNode references(JsonNode fields, int depth) {
    ObjectNode kept = Json.mapper().createObjectNode();
    for (Map.Entry<String, JsonNode> field : fields.properties()) {
      JsonNode inner = MissingNode.getInstance();
      if (CustomResource.isReference(field.getKey())) {
        inner = reference(field.getValue());
      } else if (depth > 1) {
        inner = references(field.getValue(), depth - 1);
      }
      if (!inner.isEmpty() && kept.size() < MOST) {
        kept.set(field.getKey(), inner);
      }
    }
    return kept;
  }

  private static JsonNode reference(JsonNode value) {
    if (!value.isArray()) {
      return names(value, "kind", "namespace", "name");
    }
    return Json.mapper()
        .createArrayNode()
        .addAll(
            value
                .valueStream()
                .filter(JsonNode::isObject)
                .limit(MOST)
                .map(CustomFields::reference)
                .toList());
  }

  private static ObjectNode names(JsonNode object, String... fields) {
    ObjectNode kept = Json.mapper().createObjectNode();
    Stream.of(fields)
        .filter(field -> object.path(field).asText("").matches("[-A-Za-z0-9.]{1,253}"))
        .forEach(field -> kept.set(field, object.path(field)));
    return kept;
  }

  private static ObjectNode route(ObjectNode spec) {
    spec.retain("hosts", "parentRefs", "rules", "http", "tcp", "tls");
    for (String field : List.of("match", "matches", "headers", "filters", "directResponse")) {
      spec.findParents(field).forEach((JsonNode parent) -> ((ObjectNode) parent).remove(field));
    }
    return spec;
  }
}
