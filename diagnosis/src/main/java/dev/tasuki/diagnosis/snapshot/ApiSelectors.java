package dev.tasuki.diagnosis.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Which labels a selector means, as the API server reads it. */
public final class ApiSelectors {
  private ApiSelectors() {}

  /** A label selector, or a term of a node selector. An empty one means all. */
  public static boolean fits(JsonNode selector, Map<String, String> labels) {
    return has(selector.path("matchLabels"), labels)
        && ApiFields.list(selector.path("matchExpressions")).stream()
            .allMatch(rule -> holds(rule, labels));
  }

  /** Whether all of these pairs are among the labels. */
  public static boolean has(JsonNode pairs, Map<String, String> labels) {
    return labels.entrySet().containsAll(ApiFields.map(pairs).entrySet());
  }

  /** Whether a node fits one of the terms of a required node affinity, if there is one. */
  public static boolean admits(JsonNode required, ApiObject node) {
    List<JsonNode> terms = ApiFields.list(required.path("nodeSelectorTerms"));
    return terms.isEmpty()
        || terms.stream()
            .anyMatch(
                term ->
                    fits(term, node.labels())
                        && ApiFields.list(term.path("matchFields")).stream()
                            .allMatch(rule -> holds(rule, Map.of("metadata.name", node.name()))));
  }

  /** The terms of a required node affinity, as users write selectors. */
  public static String shown(JsonNode required) {
    return ApiFields.list(required.path("nodeSelectorTerms")).stream()
        .flatMap(term -> ApiFields.list(term.path("matchExpressions")).stream())
        .map(
            rule ->
                rule.path("key").asText()
                    + " "
                    + rule.path("operator").asText()
                    + " "
                    + ApiFields.texts(rule.path("values")))
        .collect(Collectors.joining(", "));
  }

  private static boolean holds(JsonNode rule, Map<String, String> labels) {
    String value = labels.get(rule.path("key").asText());
    List<String> values = ApiFields.texts(rule.path("values"));
    double bound = ApiFields.quantity(rule.at("/values/0").asText());
    return switch (rule.path("operator").asText()) {
      case "In" -> value != null && values.contains(value);
      case "NotIn" -> value == null || !values.contains(value);
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      case "Gt" -> value != null && ApiFields.quantity(value) > bound;
      case "Lt" -> value != null && ApiFields.quantity(value) < bound;
      default -> false;
    };
  }
}
