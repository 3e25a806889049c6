package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A workload has been slow since another pod began to take the CPU of its node. */
final class NoisyNeighbour {
  private static final double SATURATED = 0.7;
  private static final double CORES = 0.5;

  /** Below this, the CPU use of a workload is too small to tell anything. */
  private static final double WORKING = 0.05;

  private NoisyNeighbour() {}

  /** For each workload that has one. Those of one neighbour become one cause. */
  static List<Suspect> check(SnapshotMetrics measured, List<Workload> slower) {
    List<Suspect> found = new ArrayList<>();
    for (Workload victim : slower) {
      Rise latency = measured.rise(victim, Signal.LATENCY).orElseThrow();
      Placement.slowNodes(measured, victim, latency).stream()
          .flatMap(node -> check(measured, victim, latency, node).stream())
          .findFirst()
          .ifPresent(found::add);
    }
    return found;
  }

  private static Optional<Suspect> check(
      SnapshotMetrics measured, Workload victim, Rise latency, String node) {
    Optional<Rise> busy =
        measured
            .riseOfNode(node, Signal.BUSY)
            .filter(rise ->
                rise.level() >= SATURATED
                    ? rise.beganBy(latency)
                    : rise.beganWith(latency) && isStarved(measured, victim, latency));
    Optional<Series> hog = busy.flatMap(rise -> hog(measured, victim, node, rise));
    if (hog.isEmpty()) {
      return Optional.empty();
    }
    Series cpu = hog.get();
    Suspect suspect =
        new Suspect(
                CauseKind.NOISY_NEIGHBOUR,
                cpu.namespace(),
                cpu.object(),
                Text.of("diagnosis.neighbour", cpu.object(), cpu.namespace(), node, victim))
            .in(victim)
            .reason(node)
            .because(cpu.text(cpu.medianDuring(busy.get()).orElseThrow()))
            .because(busy.get())
            .because(latency)
            .advise(Text.of("diagnosis.neighbour-advice", node));
    return Optional.of(MetricRules.fixIfItGoesOn(suspect, latency));
  }

  /**
   * Names a neighbour that came with the slowness, on a node that is not full; empty if there is
   * none.
   */
  static Text unproved(SnapshotMetrics measured, Workload victim, Rise latency) {
    for (String node : Placement.slowNodes(measured, victim, latency)) {
      Optional<Rise> busy =
          measured.riseOfNode(node, Signal.BUSY).filter(rise -> rise.beganWith(latency));
      Optional<Series> hog = busy.flatMap(rise -> hog(measured, victim, node, rise));
      if (hog.isPresent()) {
        return Text.of(
            "diagnosis.neighbour-unproved",
            hog.get().object(),
            hog.get().namespace(),
            node,
            busy.get().series().shown(busy.get().level()));
      }
    }
    return Text.EMPTY;
  }

  /**
   * It gets at most half the CPU that it had, and waits for nothing that it calls. A node need not
   * look full then: its other processors may be reserved, stolen by the host, or used outside of
   * Kubernetes.
   */
  private static boolean isStarved(SnapshotMetrics measured, Workload victim, Rise latency) {
    if (measured.graph().withAllCallees(victim).stream()
        .anyMatch(one -> !one.equals(victim) && measured.slow(one).isPresent())) {
      return false;
    }
    return measured.all(victim, Signal.CPU).stream()
        .anyMatch(cpu -> {
          double before =
              cpu.median(Instant.EPOCH, latency.since().minus(latency.blur())).orElse(0);
          return before >= WORKING && cpu.medianDuring(latency).orElse(before) <= before / 2;
        });
  }

  private static Optional<Series> hog(
      SnapshotMetrics measured, Workload victim, String node, Rise busy) {
    return measured.situation().cluster().snapshot().series().stream()
        .filter(one ->
            one.signal() == Signal.CPU
                && one.object().startsWith("Pod/")
                && one.part().equals(node))
        .max(Comparator.comparingDouble(one -> growth(one, busy)))
        .filter(one -> growth(one, busy) >= CORES && !isOnItsWay(measured, victim, one));
  }

  /** A pod without values before was not among the busiest then. */
  private static double growth(Series cpu, Rise busy) {
    Instant before = busy.since().minus(busy.blur());
    return cpu.medianDuring(busy).orElse(0) - cpu.median(Instant.EPOCH, before).orElse(0);
  }

  /** Whether the pod serves the same requests as the victim. If so, it is not a noisy neighbour. */
  private static boolean isOnItsWay(SnapshotMetrics measured, Workload victim, Series cpu) {
    return Stream.concat(
            measured.graph().withAllCallees(victim).stream(),
            measured.graph().allCallers(victim).stream())
        .anyMatch(one ->
            one.namespace().equals(cpu.namespace())
                && one.named(cpu.object().substring("Pod/".length())));
  }
}
