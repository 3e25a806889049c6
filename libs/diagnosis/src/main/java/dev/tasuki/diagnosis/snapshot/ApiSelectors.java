package dev.tasuki.diagnosis.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Which labels a selector means, as the API server reads it. */
public final class ApiSelectors {
  private ApiSelectors() {}

  /** Whether all of these pairs are among the labels. */
  public static boolean has(JsonNode pairs, Map<String, String> labels) {
    for (Map.Entry<String, JsonNode> pair : pairs.properties()) {
      if (!pair.getValue().asText().equals(labels.get(pair.getKey()))) {
        return false;
      }
    }
    return true;
  }

  /** Whether a node fits one of the terms of a required node affinity, if there is one. */
  public static boolean admits(JsonNode required, ApiObject node) {
    List<JsonNode> terms = ApiFields.list(required.path("nodeSelectorTerms"));
    return terms.isEmpty() || terms.stream().anyMatch(term -> fits(term, node));
  }

  private static boolean fits(JsonNode term, ApiObject node) {
    return LabelSelectors.fits(term, node.labels())
        && ApiFields.list(term.path("matchFields")).stream()
            .allMatch(rule -> LabelSelectors.holds(rule, Map.of("metadata.name", node.name())));
  }

  /** The terms of a required node affinity, as users write selectors. */
  public static String shown(JsonNode required) {
    return ApiFields.list(required.path("nodeSelectorTerms")).stream()
        .flatMap(term -> ApiFields.list(term.path("matchExpressions")).stream())
        .map(rule ->
            rule.path("key").asText()
                + " "
                + rule.path("operator").asText()
                + " "
                + ApiFields.texts(rule.path("values")))
        .collect(Collectors.joining(", "));
  }
}
