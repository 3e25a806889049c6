package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Applies the rules that read metrics: first those that name what a workload lacks, and then those
 * that find where the remaining slowness begins.
 */
public final class MetricRules {
  private MetricRules() {}

  /**
   * The causes, the best explained first.
   *
   * @param explained whether objects or logs have named why a workload fails; its being slow or
   *     busy then follows from that
   */
  public static List<Suspect> check(SnapshotMetrics measured, Predicate<Workload> explained) {
    List<Suspect> found = new ArrayList<>();
    for (Workload workload : measured.workloads()) {
      if (!explained.test(workload)) {
        CpuThrottled.check(measured, workload)
            .or(() -> DatabaseUnderPressure.check(measured, workload))
            .ifPresent(found::add);
      }
    }
    Set<Workload> lacking =
        found.stream().flatMap(one -> one.workload().stream()).collect(Collectors.toSet());
    Predicate<Workload> open =
        workload ->
            measured.graph().withAllCallees(workload).stream()
                .noneMatch(one -> lacking.contains(one) || explained.test(one));
    List<Suspect> neighbours =
        NoisyNeighbour.check(measured, measured.slower().stream().filter(open).toList());
    neighbours.forEach(one -> one.workload().ifPresent(lacking::add));
    found.addAll(neighbours);
    for (Workload workload : measured.workloads()) {
      if (open.test(workload)) {
        Optional<Suspect> overloaded = Overloaded.check(measured, workload, explained);
        if (overloaded.isPresent()) {
          found.add(overloaded.get());
          lacking.add(workload);
        }
      }
    }
    boolean named = !found.isEmpty();
    for (Suspect suspect :
        new SlowSource(measured, measured.slower().stream().filter(open).toList()).find()) {
      // It may call the workload that is named, in a way that nothing shows.
      found.add(named ? suspect.vague() : suspect);
    }
    addSlowRoutes(measured, open, found);
    for (Workload workload : measured.workloads()) {
      if (open.test(workload)) {
        ErrorsSinceRelease.check(measured, workload).ifPresent(found::add);
      }
      MemoryLeak.check(measured, workload).ifPresent(found::add);
    }
    found.addAll(VolumeFills.check(measured));
    return found;
  }

  /**
   * A slow route is a cause where nothing that the workload calls is slow, and else at most
   * evidence.
   */
  private static void addSlowRoutes(
      SnapshotMetrics measured, Predicate<Workload> open, List<Suspect> found) {
    List<SlowRoute> routes =
        measured.workloads().stream()
            .flatMap(one -> measured.slowRoute(one).stream())
            .filter(SlowRoute::harms)
            .toList();
    for (SlowRoute route : routes) {
      Workload workload = route.workload();
      List<Workload> called = measured.graph().withAllCallees(workload);
      Optional<Suspect> named =
          found.stream()
              .filter(one ->
                  one.kind() == CauseKind.SLOW && one.workload().equals(Optional.of(workload)))
              .findFirst();
      boolean waits =
          routes.stream()
              .map(SlowRoute::workload)
              .anyMatch(other ->
                  called.contains(other)
                      && !measured.graph().withAllCallees(other).contains(workload));
      if (named.isPresent()) {
        named.get().because(route.harm().text());
      } else if (open.test(workload)
          && !waits
          && called.stream().allMatch(one -> measured.slow(one).isEmpty())) {
        found.add(route.suspect(measured));
      }
    }
  }

  /** A fix is of no use for what has ended. */
  static Suspect fixIfItGoesOn(Suspect suspect, Rise rise) {
    return rise.over() ? suspect.advise(Text.of("diagnosis.over-advice")) : suspect;
  }
}
