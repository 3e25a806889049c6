package dev.tasuki.activities.gitops.render.kustomize;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The paths that a kustomization, or the configuration of one of Kustomize's built-in transformers
 * and generators, names. Kustomize ignores the case of their keys.
 */
final class NamedPaths {
  /** What Kustomize takes a path for. */
  enum Use {
    /** A file of objects, or a folder with a kustomization. */
    RESOURCE,
    /** The same, but the objects configure transformers or generators. It may also be inline. */
    PLUGIN,
    FILE
  }

  record Named(Use use, String path) {}

  private static final Set<String> RESOURCES = Set.of("resources", "bases", "components");
  private static final Set<String> PLUGINS = Set.of("generators", "transformers", "validators");
  private static final Set<String> FILES =
      Set.of(
          "crds",
          "configurations",
          "patchesstrategicmerge",
          "path",
          "paths",
          "env",
          "envs",
          "targetfilepath");

  /** The fields within which further paths stand. */
  private static final Set<String> NESTING =
      Set.of(
          "patches",
          "patchesjson6902",
          "replacements",
          "openapi",
          "configmapgenerator",
          "secretgenerator");

  private NamedPaths() {}

  static List<Named> in(JsonNode configuration) {
    List<Named> named = new ArrayList<>();
    for (Map.Entry<String, JsonNode> field : configuration.properties()) {
      String key = field.getKey().toLowerCase(Locale.ROOT);
      JsonNode value = field.getValue();
      for (JsonNode item : value.isArray() ? value : List.of(value)) {
        String path = ObjectTrees.text(item);
        if (item.isObject() && NESTING.contains(key)) {
          named.addAll(in(item));
        } else if (!path.isEmpty()) {
          named(key, path).ifPresent(named::add);
        }
      }
    }
    return named;
  }

  private static Optional<Named> named(String key, String entry) {
    if (RESOURCES.contains(key) || PLUGINS.contains(key)) {
      return Optional.of(new Named(RESOURCES.contains(key) ? Use.RESOURCE : Use.PLUGIN, entry));
    }
    if (key.equals("files")) {
      return Optional.of(new Named(Use.FILE, entry.substring(entry.indexOf('=') + 1)));
    }
    boolean isFile = (FILES.contains(key) || key.equals("patches")) && !isInline(entry);
    return isFile ? Optional.of(new Named(Use.FILE, entry)) : Optional.empty();
  }

  /** Whether YAML stands where a path could. */
  static boolean isInline(String entry) {
    return entry.contains("\n") || entry.startsWith("{");
  }
}
