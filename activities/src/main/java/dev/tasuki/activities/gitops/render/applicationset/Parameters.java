package dev.tasuki.activities.gitops.render.applicationset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import java.util.Locale;

/** The forms of a generator's parameters. */
final class Parameters {
  private static final int LONGEST_NAME = 253;

  private Parameters() {}

  static ObjectNode ofFolder(String folder) {
    ObjectNode path = ObjectTrees.newObject().put("path", folder);
    path.put("basename", TreePaths.name(folder));
    path.put("basenameNormalized", normalized(TreePaths.name(folder)));
    TreePaths.segments(folder).forEach(path.putArray("segments")::add);
    return path;
  }

  static ObjectNode ofFile(String file) {
    return ofFolder(file.contains("/") ? TreePaths.parent(file) : ".")
        .put("filename", TreePaths.name(file))
        .put("filenameNormalized", normalized(TreePaths.name(file)));
  }

  /** Texts by names with dots, with a path also as {@code path} and {@code path[0]}. */
  static ObjectNode flat(JsonNode parameters) {
    ObjectNode flat = ObjectTrees.newObject();
    parameters.forEachEntry((name, value) -> flatten(name, value, flat));
    return flat;
  }

  /** Whether they match a label selector. */
  static boolean match(JsonNode parameters, JsonNode selector) {
    JsonNode flat = selector.isEmpty() ? parameters : flat(parameters);
    return selector
            .path("matchLabels")
            .propertyStream()
            .allMatch(label -> flat.path(label.getKey()).equals(label.getValue()))
        && selector.path("matchExpressions").valueStream().allMatch(one -> holds(one, flat));
  }

  private static boolean holds(JsonNode expression, JsonNode flat) {
    JsonNode value = flat.path(expression.path("key").asText());
    boolean listed = expression.path("values").valueStream().anyMatch(value::equals);
    return switch (expression.path("operator").asText()) {
      case "In" -> listed;
      case "NotIn" -> !listed;
      case "Exists" -> !value.isMissingNode();
      default -> value.isMissingNode();
    };
  }

  private static void flatten(String name, JsonNode value, ObjectNode flat) {
    if (value.isValueNode()) {
      flat.put(name, value.isNull() ? "<nil>" : value.asText());
    }
    value.forEachEntry((key, inner) -> flatten(name + "." + key, inner, flat));
    for (int i = 0; value.isArray() && i < value.size(); i++) {
      flatten(name + "." + i, value.get(i), flat);
    }
    if (value.has("basenameNormalized")) {
      flat.set(name, value.path("path"));
      for (int i = 0; i < value.path("segments").size(); i++) {
        flat.set(name + "[" + i + "]", value.path("segments").path(i));
      }
    }
  }

  private static String normalized(String name) {
    String valid = name.toLowerCase(Locale.ROOT).replaceAll("[^-a-z0-9.]", "-");
    return valid
        .substring(0, Math.min(valid.length(), LONGEST_NAME))
        .replaceAll("^[-.]+|[-.]+$", "");
  }
}
