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
    return owners(object, field, true);
  }

  /**
   * Those that name the field itself. A manager that has lost all entries of a list still owns the
   * list, which looks as if it owned the list as a whole.
   */
  public static List<JsonNode> naming(JsonNode object, String field) {
    return owners(object, field, false);
  }

  private static List<JsonNode> owners(JsonNode object, String field, boolean orWhole) {
    return object
        .at("/metadata/managedFields")
        .valueStream()
        .filter(entry -> owns(entry.path("fieldsV1"), object, JsonPointer.compile(field), orWhole))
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
  private static boolean owns(JsonNode owned, JsonNode value, JsonPointer rest, boolean orWhole) {
    if (owned.isMissingNode() || owned.isEmpty() || rest.matches()) {
      return !owned.isMissingNode() && (orWhole || rest.matches());
    }
    if (!value.isArray()) {
      String name = rest.getMatchingProperty();
      return owns(owned.path("f:" + name), value.path(name), rest.tail(), orWhole);
    }
    JsonNode item = value.path(rest.getMatchingIndex());
    return owned
        .propertyStream()
        .anyMatch(entry ->
            isKeyOf(entry.getKey(), item) && owns(entry.getValue(), item, rest.tail(), orWhole));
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
