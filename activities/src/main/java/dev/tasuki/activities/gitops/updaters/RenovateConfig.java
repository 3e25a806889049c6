package dev.tasuki.activities.gitops.updaters;

import static dev.tasuki.activities.gitops.updaters.RenovateMatchers.matches;
import static dev.tasuki.activities.gitops.updaters.RenovateMatchers.mayApply;
import static dev.tasuki.activities.gitops.updaters.RenovateMatchers.surelyApplies;
import static dev.tasuki.activities.gitops.updaters.RenovateMatchers.texts;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The configuration of Renovate in a repository, without what its presets add. */
record RenovateConfig(JsonNode data) {
  /** Renovate reads the first of these that exists. */
  static final List<String> FILES =
      Stream.concat(
              Stream.of("", ".github/", ".gitlab/").flatMap(in -> endings(in + "renovate")),
              Stream.concat(Stream.of(".renovaterc"), endings(".renovaterc")))
          .toList();

  private static final JsonMapper JSON5 =
      JsonMapper.builder()
          .enable(
              JsonReadFeature.ALLOW_JAVA_COMMENTS,
              JsonReadFeature.ALLOW_SINGLE_QUOTES,
              JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES,
              JsonReadFeature.ALLOW_TRAILING_COMMA,
              JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /** The managers that update images and charts, with the files that they read by default. */
  private static final Map<String, List<String>> MANAGERS =
      Map.of(
          "kustomize", List.of("(^|/)kustomization\\.ya?ml$"),
          "helm-values", List.of("(^|/)values\\.ya?ml$"),
          "helmv3", List.of("(^|/)Chart\\.ya?ml$"),
          "kubernetes", List.of(),
          "argocd", List.of(),
          "flux", List.of());

  /** Absent if it is no JSON5 object. */
  static Optional<RenovateConfig> of(String text) {
    try {
      return Optional.of(JSON5.readTree(text.replaceFirst("^\uFEFF", "")))
          .filter(JsonNode::isObject)
          .map(RenovateConfig::new);
    } catch (JsonProcessingException _) {
      // Its message quotes the file without masking.
      return Optional.empty();
    }
  }

  /** Whether a manager reads the file, and nothing switches the dependency off. */
  boolean updates(String name, String file) {
    return data.path("enabled").asBoolean(true)
        && !texts(data, "ignoreDeps").contains(name)
        && texts(data, "ignorePaths").stream()
            .noneMatch(path -> file.contains(path) || UpdaterPatterns.glob(path, file))
        && (texts(data, "includePaths").isEmpty() || matches(texts(data, "includePaths"), file))
        && managersOf(file).stream().anyMatch(manager -> isEnabled(name, file, manager));
  }

  /** Whether the rules keep Renovate from proposing a version already. */
  boolean skips(String name, String file, String version) {
    String allowed = "";
    for (JsonNode rule : data.path("packageRules")) {
      if (rule.has("allowedVersions") && mayApply(rule, name)) {
        allowed = surelyApplies(rule, name, file, "") ? rule.path("allowedVersions").asText() : "";
      }
      if (!rule.path("enabled").asBoolean(true) && rule.has("matchNewValue")) {
        ObjectNode rest = rule.deepCopy();
        if (matches(List.of(rest.remove("matchNewValue").asText()), version)
            && surelyApplies(rest, name, file, "")) {
          return true;
        }
      }
    }
    if (allowed.matches("(?s)!?/.*")) {
      return !matches(List.of(allowed), version);
    }
    // To Renovate, a suffix such as -alpine is no prerelease.
    return VersionRange.of(allowed)
        .flatMap(range -> SemanticVersion.of(version.replaceFirst("-.*", "")).map(range::includes))
        .equals(Optional.of(false));
  }

  boolean mayMergeByItself() {
    return data.findValues("automerge").stream().anyMatch(JsonNode::asBoolean)
        || texts(data, "extends").stream()
            .anyMatch(preset -> preset.matches("(?:default)?:automerge(?:All|Major|Minor|Patch)"));
  }

  private boolean isEnabled(String name, String file, String manager) {
    boolean enabled = true;
    for (JsonNode rule : data.path("packageRules")) {
      if (rule.path("enabled").asBoolean(false) && mayApply(rule, name)) {
        enabled = true;
      } else if (!rule.path("enabled").asBoolean(true)
          && surelyApplies(rule, name, file, manager)) {
        enabled = false;
      }
    }
    return enabled;
  }

  private List<String> managersOf(String file) {
    List<String> managers = new ArrayList<>();
    MANAGERS.forEach((manager, paths) -> {
      JsonNode settings = data.path(manager);
      if (settings.path("enabled").asBoolean(true)
          && (paths.stream().anyMatch(path -> UpdaterPatterns.finds(path, file))
              || reads(settings, file))) {
        managers.add(manager);
      }
    });
    Stream.of("customManagers", "regexManagers")
        .flatMap(key -> data.path(key).valueStream())
        .filter(manager -> reads(manager, file))
        .forEach(manager -> managers.add("custom." + manager.path("customType").asText("regex")));
    List<String> enabled = texts(data, "enabledManagers");
    managers.removeIf(manager ->
        !enabled.isEmpty()
            && !enabled.contains(manager)
            && !enabled.contains(manager.replace("custom.", "")));
    return managers;
  }

  private static boolean reads(JsonNode manager, String file) {
    return texts(manager, "fileMatch").stream().anyMatch(path -> UpdaterPatterns.finds(path, file))
        || matches(texts(manager, "managerFilePatterns"), file);
  }

  private static Stream<String> endings(String name) {
    return Stream.of(".json", ".jsonc", ".json5").map(ending -> name + ending);
  }
}
