package dev.tasuki.activities.kubernetes.view;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.values.json.Json;
import java.util.List;

/** Reads from {@code metadata.managedFields} who owns a field. */
public final class FieldOwners {
  private FieldOwners() {}

  /**
   * The entries of managedFields that own it.
   *
   * @param field a JSON Pointer
   */
  public static List<JsonNode> of(JsonNode object, String field) {
    return object
        .at("/metadata/managedFields")
        .valueStream()
        .filter(entry -> owns(entry.path("fieldsV1"), object, JsonPointer.compile(field)))
        .toList();
  }

  /** Whether the entry is that of a write to the scale subresource, which records no time. */
  static boolean isScaling(JsonNode entry) {
    return entry.path("subresource").asText().equals("scale");
  }

  /** A HorizontalPodAutoscaler writes as the controller manager. KEDA scales to and from zero. */
  static boolean isAutoscaler(JsonNode entry) {
    String manager = entry.path("manager").asText();
    return isScaling(entry)
        && (manager.equals("kube-controller-manager") || manager.startsWith("keda"));
  }

  /** A map or list that is owned as a whole has no entries for its parts. */
  private static boolean owns(JsonNode owned, JsonNode value, JsonPointer rest) {
    if (owned.isMissingNode() || owned.isEmpty() || rest.matches()) {
      return !owned.isMissingNode();
    }
    if (!value.isArray()) {
      String name = rest.getMatchingProperty();
      return owns(owned.path("f:" + name), value.path(name), rest.tail());
    }
    JsonNode item = value.path(rest.getMatchingIndex());
    return owned
        .propertyStream()
        .anyMatch(
            entry -> isKeyOf(entry.getKey(), item) && owns(entry.getValue(), item, rest.tail()));
  }

  private static boolean isKeyOf(String key, JsonNode item) {
    if (key.startsWith("k:")) {
      return parsed(key.substring(2))
          .propertyStream()
          .allMatch(part -> item.path(part.getKey()).equals(part.getValue()));
    }
    return key.startsWith("v:") && parsed(key.substring(2)).equals(item);
  }

  /** Text that is no JSON gives a missing node, since anybody can write an object's metadata. */
  static JsonNode parsed(String json) {
    try {
      return Json.mapper().readTree(json);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }
}
