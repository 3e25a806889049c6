package dev.tasuki.catalogue.kubernetes.object;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/**
 * Label selectors and the terms of node affinities, as the API server reads them. An empty one
 * means all.
 */
public final class LabelSelectors {
  private LabelSelectors() {}

  public static boolean fits(JsonNode selector, Map<String, String> labels) {
    return selector
            .path("matchLabels")
            .propertyStream()
            .allMatch(pair -> pair.getValue().asText().equals(labels.get(pair.getKey())))
        && selector.path("matchExpressions").valueStream().allMatch(rule -> holds(rule, labels));
  }

  /** For one entry of {@code matchExpressions} or {@code matchFields}. */
  public static boolean holds(JsonNode rule, Map<String, String> labels) {
    String value = labels.get(rule.path("key").asText());
    boolean among = rule.path("values").valueStream().anyMatch(one -> one.asText().equals(value));
    Long number = value != null && value.matches("-?\\d{1,18}") ? Long.valueOf(value) : null;
    return switch (rule.path("operator").asText()) {
      case "In" -> among;
      case "NotIn" -> !among;
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      case "Gt" -> number != null && number > rule.at("/values/0").asLong();
      case "Lt" -> number != null && number < rule.at("/values/0").asLong();
      default -> false;
    };
  }
}
