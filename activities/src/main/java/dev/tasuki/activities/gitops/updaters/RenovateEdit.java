package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.catalogue.git.FileEdit;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Adds a last rule to Renovate's {@code packageRules}. A later {@code allowedVersions} replaces an
 * earlier one, so where another may hold, the rule disables just the updates to the bad versions.
 */
final class RenovateEdit {
  private static final String RULES = "packageRules";
  private static final String ALLOWED = "allowedVersions";
  private static final String NAMES = "matchPackageNames";

  private static final Pattern BUILT_IN_PRESET =
      Pattern.compile(
          "(?:abandonments|config|customManagers|default|docker|group|helpers|mergeConfidence"
              + "|monorepo|npm|packages|preview|regexManagers|replacements|schedule|security"
              + "|workarounds|):.*");

  /** The images whose versions the built-in preset of workarounds limits. */
  private static final Pattern LIMITED_BY_PRESET =
      Pattern.compile(
          "(?:^|/)(?:alpine|java(?:-j..)?|sapmachine|ubuntu|gradle)$|jdk|temurin|corretto|liberica");

  private RenovateEdit() {}

  static String apply(Exclusion exclusion, String text) {
    RenovateConfig config =
        RenovateConfig.of(text)
            .filter(_ -> RenovateConfig.FILES.contains(exclusion.file()))
            .filter(read -> read.data().path(RULES).isArray() || !read.data().has(RULES))
            .orElseThrow(() -> Updaters.noLongerApplies(exclusion));
    String name = exclusion.name();
    List<String> versions =
        exclusion.versions().stream()
            .filter(one -> !config.skips(name, "", one))
            .distinct()
            .toList();
    if (versions.isEmpty()) {
      return text;
    }
    ObjectNode expected = config.data().deepCopy();
    ArrayNode rules = expected.withArrayProperty(RULES);
    Optional<Integer> own = ownRule(config, name);
    FileEdit edit;
    if (own.isPresent()) {
      ObjectNode rule = (ObjectNode) rules.get(own.get());
      String old = rule.path(ALLOWED).asText();
      String both =
          old.substring(0, old.length() - 1) + "|" + UpdaterPatterns.exactly(versions) + "/";
      rule.put(ALLOWED, both);
      String field = RULES + "." + own.get() + "." + ALLOWED;
      edit = HiddenSyntax.edit(exclusion.file(), FileEdit.Operator.SET, field, both);
    } else {
      JsonNode rule = rule(name, versions, keepsOthersOpen(config, name));
      rules.add(rule);
      edit = HiddenSyntax.edit(exclusion.file(), FileEdit.Operator.ADD, RULES, rule);
    }
    HiddenSyntax source = HiddenSyntax.ofJson5(text);
    return source
        .edited(source.text().indexOf('{'), source.text().length(), List.of(edit))
        .filter(
            edited -> RenovateConfig.of(edited).equals(Optional.of(new RenovateConfig(expected))))
        .orElseThrow(() -> Updaters.noLongerApplies(exclusion));
  }

  /**
   * Whether the edit uses {@code allowedVersions}. Only then does Renovate go on to propose a
   * version between the good and the bad one.
   */
  static boolean keepsOthersOpen(RenovateConfig config, String name) {
    JsonNode data = config.data();
    return ownRule(config, name).isPresent()
        || (Stream.of(ALLOWED, "versionCompatibility", "extractVersion")
                .flatMap(key -> data.findParents(key).stream())
                .noneMatch(rule -> RenovateMatchers.mayApply(rule, name))
            && data.findParents("extends").stream()
                .flatMap(parent -> RenovateMatchers.texts(parent, "extends").stream())
                .allMatch(BUILT_IN_PRESET.asMatchPredicate())
            && !LIMITED_BY_PRESET.matcher(name).find());
  }

  static JsonNode rule(String name, List<String> versions, boolean byAllowedVersions) {
    ObjectNode rule = Json.mapper().createObjectNode();
    // A chart in an OCI registry is known by its whole address.
    rule.putArray(NAMES).add(name.contains("/") ? name : "**/" + name);
    String expression = "/" + UpdaterPatterns.exactly(versions) + "/";
    return byAllowedVersions
        ? rule.put(ALLOWED, "!" + expression)
        : rule.put("matchNewValue", expression).put("enabled", false);
  }

  /** The position of a rule that only excludes versions of this name, and that nothing replaces. */
  private static Optional<Integer> ownRule(RenovateConfig config, String name) {
    List<JsonNode> rules = config.data().path(RULES).valueStream().toList();
    List<JsonNode> limits =
        config.data().findParents(ALLOWED).stream()
            .filter(rule -> RenovateMatchers.mayApply(rule, name))
            .toList();
    if (limits.isEmpty() || !rules.containsAll(limits)) {
      return Optional.empty();
    }
    ObjectNode last = limits.getLast().deepCopy();
    last.remove("description");
    boolean onlyExcludes =
        last.size() == 2
            && last.path(NAMES).equals(rule(name, List.of(), true).path(NAMES))
            && last.path(ALLOWED).asText().matches("!/.+/");
    return onlyExcludes ? Optional.of(rules.lastIndexOf(limits.getLast())) : Optional.empty();
  }
}
