package dev.tasuki.starter.alert.rules;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The labels of the series that an expression gives.
 *
 * @param labels those that it has, with an example of a value
 * @param mayHave further ones that it is taken to have if a rule names them
 * @param assumed the metrics whose labels are not known
 */
record RuleSeries(Map<String, String> labels, Predicate<String> mayHave, List<String> assumed) {
  static final RuleSeries NO_LABELS = new RuleSeries(Map.of(), _ -> false, List.of());

  RuleSeries {
    labels = Map.copyOf(labels);
    assumed = List.copyOf(assumed);
  }

  /** Empty if it does not have the label. */
  String value(String label) {
    return labels.getOrDefault(label, mayHave.test(label) ? SamplePost.valueOf(label) : "");
  }

  /** An empty value removes the label. */
  RuleSeries with(String label, String value) {
    Map<String, String> all = new TreeMap<>(labels);
    all.put(label, value);
    all.values().removeIf(String::isEmpty);
    return new RuleSeries(all, mayHave.and(name -> !name.equals(label)), assumed);
  }

  RuleSeries by(Collection<String> kept) {
    RuleSeries result = new RuleSeries(Map.of(), _ -> false, assumed);
    for (String label : kept) {
      result = result.with(label, value(label));
    }
    return result;
  }

  RuleSeries without(Collection<String> dropped) {
    RuleSeries result = this;
    for (String label : Set.copyOf(dropped)) {
      result = result.with(label, "");
    }
    return result;
  }
}
