package dev.tasuki.activities.gitops.compare;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the scalars of a JSON tree by their paths, as {@link ObjectField} has them. */
public final class Scalars {
  /** Stands for an empty map, which may mean something, as in a rule that allows everything. */
  public static final String EMPTY_MAP = "{}";

  private Scalars() {}

  public static Map<List<String>, String> of(JsonNode tree, List<String> above) {
    Map<List<String>, String> scalars = new LinkedHashMap<>();
    collect(tree, above, scalars);
    return scalars;
  }

  /** The path of what a JSON Pointer names. */
  public static List<String> path(JsonNode tree, String pointer) {
    List<String> path = new ArrayList<>();
    JsonNode node = tree;
    for (JsonPointer rest = JsonPointer.compile(pointer); !rest.matches(); rest = rest.tail()) {
      int index = rest.getMatchingIndex();
      boolean item = node.isArray() && node.has(index);
      path.add(item ? keys(node).get(index) : rest.getMatchingProperty());
      node = item ? node.path(index) : node.path(rest.getMatchingProperty());
    }
    return path;
  }

  private static void collect(JsonNode node, List<String> path, Map<List<String>, String> into) {
    if (node.isArray()) {
      List<String> keys = keys(node);
      for (int i = 0; i < keys.size(); i++) {
        collect(node.get(i), below(path, keys.get(i)), into);
      }
    } else if (node.isObject() && node.isEmpty()) {
      into.put(path, EMPTY_MAP);
    } else if (node.isObject()) {
      node.properties().forEach(one -> collect(one.getValue(), below(path, one.getKey()), into));
    } else if (!node.isNull() && !node.isMissingNode()) {
      into.put(path, node.asText());
    }
  }

  /** A name that comes again, as that of a volume which is mounted twice, gets a number. */
  private static List<String> keys(JsonNode list) {
    Map<String, Integer> seen = new HashMap<>();
    List<String> keys = new ArrayList<>();
    for (JsonNode item : list) {
      String name = item.path("name").asText("");
      int count = seen.merge(name, 1, Integer::sum);
      keys.add(
          name.isEmpty() ? String.valueOf(keys.size()) : count == 1 ? name : name + "#" + count);
    }
    return keys;
  }

  private static List<String> below(List<String> path, String key) {
    return Stream.concat(path.stream(), Stream.of(key)).toList();
  }
}
