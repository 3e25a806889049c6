package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/** What the settings of an Application or ApplicationSet of Argo CD mean for a changed field. */
final class ArgoPolicy {
  private static final String AUTOMATED = "/spec/syncPolicy/automated";

  private ArgoPolicy() {}

  static boolean syncsByItself(JsonNode application) {
    JsonNode automated = application.at(AUTOMATED);
    return automated.isObject() && automated.path("enabled").asBoolean(true);
  }

  /** Whether the Application sets this field of one of its objects back without a new commit. */
  static boolean heals(JsonNode application, JsonNode object, String field) {
    if (!syncsByItself(application) || !application.at(AUTOMATED + "/selfHeal").asBoolean()) {
      return false;
    }
    return application
        .at("/spec/ignoreDifferences")
        .valueStream()
        .noneMatch(rule ->
            rule.path("kind").asText().equals(object.path("kind").asText())
                && ignores(rule, object, field));
  }

  /**
   * Whether the ApplicationSet lets this field of one of its Applications differ from the template.
   */
  static boolean allows(JsonNode set, JsonNode application, String field) {
    return set.at("/spec/ignoreApplicationDifferences")
        .valueStream()
        .anyMatch(rule -> ignores(rule, application, field));
  }

  /** Of jq expressions, only plain paths are understood. */
  private static boolean ignores(JsonNode rule, JsonNode object, String field) {
    for (String key : List.of("name", "namespace")) {
      if (rule.hasNonNull(key) && !rule.path(key).equals(object.path("metadata").path(key))) {
        return false;
      }
    }
    return Stream.concat(
            rule.path("jsonPointers").valueStream().map(JsonNode::asText),
            rule.path("jqPathExpressions")
                .valueStream()
                .map(path -> path.asText().replace('.', '/')))
        .anyMatch(ignored -> (field + "/").startsWith(ignored + "/"));
  }
}
