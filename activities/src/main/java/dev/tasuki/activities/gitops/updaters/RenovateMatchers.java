package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whether one of Renovate's {@code packageRules} holds for a dependency, as far as that is known.
 */
final class RenovateMatchers {
  private static final Pattern EXPRESSION = Pattern.compile("(?s)/(.*)/(i?)");
  private static final Pattern CONDITION =
      Pattern.compile("(?:match|exclude|package|paths|extends|updateTypes).*");

  private RenovateMatchers() {}

  /** False only if the rule is for other names. */
  static boolean mayApply(JsonNode rule, String name) {
    // Before version 38, patterns and prefixes were alternatives to the names.
    return rule.has("matchPackagePatterns")
        || rule.has("matchPackagePrefixes")
        || Stream.of("matchPackageNames", "matchDepNames")
            .filter(rule::has)
            .map(key -> texts(rule, key))
            .allMatch(patterns -> matches(patterns, name) || mayBeSpelled(patterns, name));
  }

  /** False if the rule has a condition that is not known to hold. */
  static boolean surelyApplies(JsonNode rule, String name, String file, String manager) {
    return rule.propertyStream()
        .map(Map.Entry::getKey)
        .filter(CONDITION.asMatchPredicate())
        .allMatch(key ->
            switch (key) {
              case "matchPackageNames", "matchDepNames" -> matches(texts(rule, key), name);
              case "matchFileNames" -> !file.isEmpty() && matches(texts(rule, key), file);
              case "matchManagers" -> !manager.isEmpty() && matches(texts(rule, key), manager);
              case "matchDatasources" -> name.contains("/") && matches(texts(rule, key), "docker");
              default -> false;
            });
  }

  /** One of the globs or {@code /expressions/} must match, and none that begins with {@code !}. */
  static boolean matches(List<String> patterns, String text) {
    List<String> wanted = patterns.stream().filter(pattern -> !pattern.startsWith("!")).toList();
    return !patterns.isEmpty()
        && (wanted.isEmpty() || wanted.stream().anyMatch(pattern -> matchesOne(pattern, text)))
        && patterns.stream()
            .noneMatch(
                pattern -> pattern.startsWith("!") && matchesOne(pattern.substring(1), text));
  }

  /** Renovate accepts one text in place of a list. */
  static List<String> texts(JsonNode in, String key) {
    JsonNode value = in.path(key);
    return value.isTextual() ? List.of(value.asText()) : ApiFields.texts(value);
  }

  /** Renovate may know an image by a shorter name, and a chart by a longer one. */
  private static boolean mayBeSpelled(List<String> patterns, String name) {
    return patterns.stream()
        .anyMatch(pattern ->
            name.endsWith("/" + pattern) || (!name.contains("/") && pattern.endsWith("/" + name)));
  }

  private static boolean matchesOne(String pattern, String text) {
    Matcher expression = EXPRESSION.matcher(pattern);
    if (expression.matches()) {
      String flags = expression.group(2).isEmpty() ? "" : "(?i)";
      return UpdaterPatterns.finds(flags + expression.group(1), text);
    }
    return pattern.equals("*")
        || UpdaterPatterns.glob(pattern.toLowerCase(Locale.ROOT), text.toLowerCase(Locale.ROOT));
  }
}
