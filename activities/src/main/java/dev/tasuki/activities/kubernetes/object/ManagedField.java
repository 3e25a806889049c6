package dev.tasuki.activities.kubernetes.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One field as {@code metadata.managedFields} names it.
 *
 * @param steps such as {@code f:spec}, {@code f:containers} and <code>k:{"name":"api"}</code>
 */
record ManagedField(List<String> steps) {
  private static final String ITSELF = ".";
  private static final int DIGITS = 8;

  ManagedField {
    steps = List.copyOf(steps);
  }

  static ManagedField of(String... steps) {
    return new ManagedField(List.of(steps));
  }

  /** The fields that an entry of managedFields owns. */
  static Set<ManagedField> ownedBy(JsonNode entry) {
    Set<ManagedField> owned = new LinkedHashSet<>();
    entry
        .path("fieldsV1")
        .properties()
        .forEach(top -> collect(of(top.getKey()), top.getValue(), owned));
    return owned;
  }

  private static void collect(ManagedField path, JsonNode below, Set<ManagedField> owned) {
    if (below.isEmpty() || below.has(ITSELF)) {
      owned.add(path);
    }
    for (Map.Entry<String, JsonNode> inner : below.properties()) {
      if (!inner.getKey().equals(ITSELF)) {
        List<String> longer = new ArrayList<>(path.steps);
        longer.add(inner.getKey());
        collect(new ManagedField(longer), inner.getValue(), owned);
      }
    }
  }

  /** These fields as an entry of managedFields writes them. */
  static ObjectNode tree(Set<ManagedField> fields) {
    ObjectNode tree = Json.mapper().createObjectNode();
    fields.forEach(field -> field.nodeIn(tree));
    for (ManagedField field : fields) {
      ObjectNode node = field.nodeIn(tree);
      if (!node.isEmpty()) {
        node.putObject(ITSELF);
      }
    }
    return tree;
  }

  private ObjectNode nodeIn(ObjectNode tree) {
    ObjectNode node = tree;
    for (String step : steps) {
      node = node.withObjectProperty(step);
    }
    return node;
  }

  /** Whether it is that field or a part of it. */
  boolean isWithin(ManagedField other) {
    return steps.size() >= other.steps.size()
        && steps.subList(0, other.steps.size()).equals(other.steps);
  }

  /** Whether it is one of Tasuki's own labels and annotations. */
  boolean isMarker() {
    return steps.getLast().startsWith("f:tasuki.dev/");
  }

  /** A few digits that tell it from the other fields of an object, and do not show its name. */
  String digest() {
    String digest = Json.digestOfText(String.join("\n", steps));
    return digest.substring(digest.length() - DIGITS);
  }
}
