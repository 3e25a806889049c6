package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Who calls whom, by configuration, logs and the metrics of a mesh. */
final class CallGraph {
  private final Map<Workload, Set<Workload>> callees = new LinkedHashMap<>();
  private final Map<Workload, Set<Workload>> callers = new LinkedHashMap<>();

  /**
   * Of the workloads that have series, and those on the path.
   *
   * @param calls the series of the requests that a workload gets, by caller
   */
  CallGraph(Situation situation, List<Workload> measured, Function<Workload, List<Series>> calls) {
    for (Workload workload :
        Stream.concat(measured.stream(), situation.path().stream()).distinct().toList()) {
      situation
          .calls(workload)
          .forEach(call -> situation.backends(call).forEach(callee -> add(workload, callee)));
      for (Series series : calls.apply(workload)) {
        measured.stream()
            .filter(one ->
                one.namespace().equals(workload.namespace())
                    && one.resource().name().equals(series.part()))
            .forEach(caller -> add(caller, workload));
      }
    }
  }

  private void add(Workload caller, Workload callee) {
    if (!caller.equals(callee)) {
      callees.computeIfAbsent(caller, _ -> new LinkedHashSet<>()).add(callee);
      callers.computeIfAbsent(callee, _ -> new LinkedHashSet<>()).add(caller);
    }
  }

  Set<Workload> callees(Workload workload) {
    return callees.getOrDefault(workload, Set.of());
  }

  Set<Workload> callers(Workload workload) {
    return callers.getOrDefault(workload, Set.of());
  }

  /** Direct or not, the nearest first. */
  List<Workload> allCallers(Workload workload) {
    return withAllCallers(workload).stream().skip(1).toList();
  }

  List<Workload> withAllCallers(Workload workload) {
    return Situation.reached(List.of(workload), this::callers);
  }

  List<Workload> withAllCallees(Workload workload) {
    return Situation.reached(List.of(workload), this::callees);
  }
}
