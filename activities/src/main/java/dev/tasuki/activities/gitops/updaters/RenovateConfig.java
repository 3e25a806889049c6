package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

  private static final Pattern EXPRESSION = Pattern.compile("(?s)/(.*)/(i?)");
  private static final List<String> BY_NAME = List.of("matchPackageNames", "matchDepNames");
  private static final List<String> BY_FILE = List.of("matchFileNames");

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
    boolean enabled = true;
    for (JsonNode rule : data.path("packageRules")) {
      if (rule.path("enabled").asBoolean(false) && mayApply(rule, name)) {
        enabled = true;
      } else if (!rule.path("enabled").asBoolean(true) && surelyApplies(rule, name, file)) {
        enabled = false;
      }
    }
    return enabled
        && data.path("enabled").asBoolean(true)
        && !texts(data, "ignoreDeps").contains(name)
        && texts(data, "ignorePaths").stream()
            .noneMatch(path -> file.contains(path) || Patterns.glob(path, file))
        && (texts(data, "includePaths").isEmpty() || matches(texts(data, "includePaths"), file))
        && isRead(file);
  }

  /** Whether the rules keep Renovate from proposing a version already. */
  boolean skips(String name, String file, String version) {
    String allowed = "";
    for (JsonNode rule : data.path("packageRules")) {
      if (rule.has("allowedVersions") && mayApply(rule, name)) {
        allowed = surelyApplies(rule, name, file) ? rule.path("allowedVersions").asText() : "";
      }
      if (!rule.path("enabled").asBoolean(true) && rule.has("matchNewValue")) {
        ObjectNode rest = rule.deepCopy();
        if (matches(List.of(rest.remove("matchNewValue").asText()), version)
            && surelyApplies(rest, name, file)) {
          return true;
        }
      }
    }
    if (allowed.matches("(?s)!?/.*")) {
      return !matches(List.of(allowed), version);
    }
    // To Renovate, a suffix such as -alpine is no prerelease.
    return VersionRange.of(allowed)
        .flatMap(range -> Version.of(version.replaceFirst("-.*", "")).map(range::includes))
        .equals(Optional.of(false));
  }

  boolean mayMergeByItself() {
    return data.findValues("automerge").stream().anyMatch(JsonNode::asBoolean)
        || texts(data, "extends").stream()
            .anyMatch(preset -> preset.matches("(?:default)?:automerge(?:All|Major|Minor|Patch)"));
  }

  /** False only if the rule is for other names. */
  static boolean mayApply(JsonNode rule, String name) {
    // Before version 38, patterns and prefixes were alternatives to the names.
    return rule.has("matchPackagePatterns")
        || rule.has("matchPackagePrefixes")
        || BY_NAME.stream()
            .filter(rule::has)
            .map(key -> texts(rule, key))
            .allMatch(
                patterns ->
                    matches(patterns, name)
                        || patterns.stream().anyMatch(pattern -> mayBeSpelled(pattern, name)));
  }

  static List<String> texts(JsonNode in, String key) {
    return in.path(key).isTextual()
        ? List.of(in.path(key).asText())
        : ApiFields.texts(in.path(key));
  }

  /** Renovate may know a chart by its registry too, and an image by a shorter name. */
  private static boolean mayBeSpelled(String pattern, String name) {
    return name.endsWith("/" + pattern) || (!name.contains("/") && pattern.endsWith("/" + name));
  }

  private static boolean surelyApplies(JsonNode rule, String name, String file) {
    return rule.propertyStream()
        .map(Map.Entry::getKey)
        .filter(key -> key.matches("(?:match|exclude|package|paths|extends|updateTypes).*"))
        .allMatch(
            key ->
                (BY_NAME.contains(key) && matches(texts(rule, key), name))
                    || (BY_FILE.contains(key) && matches(texts(rule, key), file))
                    || (key.equals("matchDatasources")
                        && name.contains("/")
                        && texts(rule, key).contains("docker")));
  }

  private boolean isRead(String file) {
    List<String> enabled = texts(data, "enabledManagers");
    for (Map.Entry<String, List<String>> manager : MANAGERS.entrySet()) {
      JsonNode settings = data.path(manager.getKey());
      if ((enabled.isEmpty() || enabled.contains(manager.getKey()))
          && settings.path("enabled").asBoolean(true)
          && (manager.getValue().stream().anyMatch(path -> Patterns.finds(path, file))
              || reads(settings, file))) {
        return true;
      }
    }
    return (enabled.isEmpty() || enabled.stream().anyMatch(name -> name.endsWith("regex")))
        && Stream.of("customManagers", "regexManagers")
            .flatMap(key -> data.path(key).valueStream())
            .anyMatch(manager -> reads(manager, file));
  }

  private static boolean reads(JsonNode manager, String file) {
    return texts(manager, "fileMatch").stream().anyMatch(path -> Patterns.finds(path, file))
        || matches(texts(manager, "managerFilePatterns"), file);
  }

  /** One of the globs or {@code /expressions/} must match, and none that begins with {@code !}. */
  private static boolean matches(List<String> patterns, String text) {
    Map<Boolean, List<String>> negated =
        patterns.stream().collect(Collectors.partitioningBy(pattern -> pattern.startsWith("!")));
    List<String> wanted = negated.getOrDefault(false, List.of());
    return !patterns.isEmpty()
        && (wanted.isEmpty() || wanted.stream().anyMatch(pattern -> matchesOne(pattern, text)))
        && negated.getOrDefault(true, List.of()).stream()
            .noneMatch(pattern -> matchesOne(pattern.substring(1), text));
  }

  private static boolean matchesOne(String pattern, String text) {
    Matcher expression = EXPRESSION.matcher(pattern);
    if (expression.matches()) {
      return Patterns.finds(
          (expression.group(2).isEmpty() ? "" : "(?i)") + expression.group(1), text);
    }
    return pattern.equals("*")
        || Patterns.glob(pattern.toLowerCase(Locale.ROOT), text.toLowerCase(Locale.ROOT));
  }

  private static Stream<String> endings(String name) {
    return Stream.of(".json", ".jsonc", ".json5").map(ending -> name + ending);
  }
}
