package dev.tasuki.activities.kubernetes.view;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.Map;

/** Which labels a selector means, as the API server reads it: an empty one means all. */
public final class LabelSelectors {
  private LabelSelectors() {}

  public static boolean fits(LabelSelector selector, Map<String, String> labels) {
    boolean byLabel =
        selector.getMatchLabels() == null
            || labels.entrySet().containsAll(selector.getMatchLabels().entrySet());
    return byLabel
        && (selector.getMatchExpressions() == null
            || selector.getMatchExpressions().stream().allMatch(rule -> fits(rule, labels)));
  }

  private static boolean fits(LabelSelectorRequirement rule, Map<String, String> labels) {
    String value = labels.get(rule.getKey());
    return switch (rule.getOperator()) {
      case "In" -> value != null && rule.getValues().contains(value);
      case "NotIn" -> value == null || !rule.getValues().contains(value);
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      default -> false;
    };
  }
}
