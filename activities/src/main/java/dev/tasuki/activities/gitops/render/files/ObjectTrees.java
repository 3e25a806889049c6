package dev.tasuki.activities.gitops.render.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/** Kubernetes objects as JSON trees. */
public final class ObjectTrees {
  private ObjectTrees() {}

  /** The objects among some documents, with the items of each list in its place. */
  public static List<JsonNode> objects(List<JsonNode> documents) {
    List<JsonNode> objects = new ArrayList<>();
    for (JsonNode document : documents) {
      JsonNode items = document.path("items");
      if (items.isArray() || (items.isNull() && !document.has("spec"))) {
        objects.addAll(objects(items.valueStream().toList()));
      } else if (!text(document.path("kind")).isEmpty()) {
        objects.add(document);
      }
    }
    return List.copyOf(objects);
  }

  /** The text of a field, which is empty if the field is missing or null. */
  public static String text(JsonNode field) {
    return field.isNull() ? "" : field.asText();
  }

  /** The same with a default for an empty text. */
  public static String text(JsonNode field, String otherwise) {
    return text(field).isEmpty() ? otherwise : text(field);
  }

  public static List<String> texts(JsonNode list) {
    return list.valueStream().map(ObjectTrees::text).toList();
  }

  public static ObjectNode newObject() {
    return JsonNodeFactory.instance.objectNode();
  }

  /** A copy of a mapping that may be changed; anything else gives an empty one. */
  public static ObjectNode copyOf(JsonNode mapping) {
    return mapping instanceof ObjectNode fields ? fields.deepCopy() : newObject();
  }

  /** The list in a field, which is made if something else or nothing is there. */
  public static ArrayNode listIn(ObjectNode parent, String field) {
    return parent.path(field) instanceof ArrayNode list ? list : parent.putArray(field);
  }

  /** The mapping in a field, which is made if something else or nothing is there. */
  public static ObjectNode mappingIn(ObjectNode parent, String field) {
    return parent.path(field) instanceof ObjectNode mapping ? mapping : parent.putObject(field);
  }

  /** Merges mappings at any depth. Any other value replaces the earlier one, and so does null. */
  public static ObjectNode merged(JsonNode base, JsonNode over) {
    ObjectNode merged = copyOf(base);
    over.forEachEntry((key, value) ->
        merged.set(key, value.isObject() ? merged(base.path(key), value) : value.deepCopy()));
    return merged;
  }
}
