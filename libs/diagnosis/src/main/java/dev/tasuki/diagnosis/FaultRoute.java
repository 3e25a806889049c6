package dev.tasuki.diagnosis;

import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The way of requests from their entry to a fault. */
final class FaultRoute {
  private static final int MOST_WORKLOADS = 6;

  private FaultRoute() {}

  /** Kinds and names, with the object at fault last. */
  static List<String> of(Situation situation, Suspect suspect) {
    List<Workload> workloads = new ArrayList<>();
    Optional<Workload> next = suspect.workload();
    while (next.isPresent() && workloads.size() < MOST_WORKLOADS) {
      workloads.addFirst(next.get());
      next = callerOf(situation, next.get(), workloads);
    }
    String asked = situation.cluster().snapshot().asked().of();
    Set<String> route = new LinkedHashSet<>();
    if (asked.matches("(Ingress|Service)/.*") && !asked.equals(suspect.object())) {
      route.add(asked);
    }
    workloads.forEach(one -> route.add(one.resource().id()));
    route.add(suspect.object());
    return List.copyOf(route);
  }

  /** One whose calls fail comes before the others. */
  private static Optional<Workload> callerOf(
      Situation situation, Workload called, List<Workload> taken) {
    return situation.path().stream()
        .filter(one -> !taken.contains(one))
        .flatMap(one -> situation.calls(one).stream())
        .filter(call -> situation.backends(call).contains(called))
        .min(Comparator.comparing(call -> !call.fails()))
        .flatMap(Call::caller);
  }
}
