package dev.tasuki.activities.kubernetes.drain;

import dev.tasuki.activities.kubernetes.object.Effects;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.NodeFields;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.QuarantinePods;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says to approvers, before they decide, what a drain would do. */
final class DrainEffects {

  private final Budgets budgets;

  DrainEffects(Budgets budgets) {
    this.budgets = budgets;
  }

  List<Text> of(Node node, PodFilters.Sorted sorted) {
    List<Text> lines = new ArrayList<>();
    int evicted = sorted.evict().size();
    lines.add(evicted == 1 ? Text.of("drain.evicts.one") : Text.of("drain.evicts", evicted));
    lines.add(Text.of("stake.pods", sorted.evict().stream().filter(PodFields::ready).count()));
    if (!NodeFields.unschedulable(node)) {
      lines.add(Text.of("drain.cordon"));
    }
    sorted.lostForGood().stream().sorted().forEach(pod -> lines.add(Text.of("drain.lost", pod)));
    for (Pod pod : sorted.evict()) {
      String incident = Tree.text(pod.getMetadata().getLabels(), QuarantinePods.LABEL);
      if (!incident.isEmpty()) {
        lines.add(Text.of("drain.destroys", PodFields.nameOf(pod), incident));
      }
    }
    sorted.localDataLost().stream().sorted().forEach(pod -> lines.add(Text.of("drain.data", pod)));
    lines.addAll(whatBudgetsSay(sorted.evict()));
    byOwner(sorted.evict()).forEach((owner, count) -> lines.add(Text.of("drain.of", count, owner)));
    Map<Text, Integer> left = new TreeMap<>(Comparator.comparing(Text::english));
    sorted.whyLeft().forEach(reason -> left.merge(reason, 1, Integer::sum));
    left.forEach((reason, count) -> lines.add(Text.of("drain.leaves", count, reason)));
    return Effects.of(lines, List.of());
  }

  private List<Text> whatBudgetsSay(List<Pod> pods) {
    if (pods.isEmpty()) {
      return List.of();
    }
    List<PodDisruptionBudget> all = budgets.now();
    List<Text> lines = new ArrayList<>();
    for (Pod pod : pods) {
      List<PodDisruptionBudget> covering = Budgets.askedFor(pod, all);
      if (covering.size() > 1) {
        lines.add(Text.of("drain.budgets", PodFields.nameOf(pod)));
      } else if (covering.stream().anyMatch(budget -> Budgets.refuses(budget, pod))) {
        lines.add(
            Text.of(
                "drain.waits", PodFields.nameOf(pod), covering.getFirst().getMetadata().getName()));
      }
    }
    return List.copyOf(lines);
  }

  private static Map<String, Long> byOwner(List<Pod> pods) {
    return pods.stream()
        .collect(
            Collectors.groupingBy(
                pod -> {
                  String owner = Metadata.ownerOf(pod.getMetadata());
                  return owner.isEmpty()
                      ? PodFields.nameOf(pod)
                      : pod.getMetadata().getNamespace() + " " + owner;
                },
                TreeMap::new,
                Collectors.counting()));
  }
}
