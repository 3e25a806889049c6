package dev.tasuki.configuration.alert;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The labels that only say which replica of Prometheus, or of another ruler, sent an alert. */
public record ReplicaLabels(List<String> names) {
  public static final ReplicaLabels USUAL =
      new ReplicaLabels(
          List.of(
              "replica",
              "prometheus_replica",
              "__replica__",
              "rule_replica",
              "ruler_replica",
              "thanos_ruler_replica"));

  public ReplicaLabels {
    names = List.copyOf(names);
  }

  /** Groups the alerts that differ only in these labels. An alert with none of them stays alone. */
  public <T> List<List<T>> group(List<T> alerts, Function<T, Map<String, String>> labels) {
    List<List<T>> groups = new ArrayList<>();
    Map<Map<String, String>, List<T>> byOtherLabels = new HashMap<>();
    for (T alert : alerts) {
      Map<String, String> others = new HashMap<>(labels.apply(alert));
      boolean isReplica = others.keySet().removeIf(names::contains);
      List<T> group =
          isReplica
              ? byOtherLabels.computeIfAbsent(others, _ -> new ArrayList<>())
              : new ArrayList<>();
      if (group.isEmpty()) {
        groups.add(group);
      }
      group.add(alert);
    }
    return groups;
  }
}
