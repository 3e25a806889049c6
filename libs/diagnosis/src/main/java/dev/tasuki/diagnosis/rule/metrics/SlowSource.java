package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.RecentChange;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds where slowness begins. A caller's time includes that of its callees, so it looks for the
 * workloads whose own time has grown, and then for what several of those have in common.
 *
 * @param slower those whose latency has risen, and that nothing else explains
 */
record SlowSource(SnapshotMetrics measured, List<Workload> slower) {
  /** Percentiles do not add up exactly, so a callee accounts for this many times its share. */
  private static final int TOLERANCE = 2;

  /** A source with less than this share of the largest growth is left out. */
  private static final double MINOR = 0.1;

  List<Suspect> find() {
    List<Workload> sources = sources();
    if (sources.isEmpty()) {
      return List.of();
    }
    Placement placement = new Placement(measured, slower, latency(sources.getFirst()));
    if (sources.size() > 1 || placement.hasFastSiblings()) {
      Optional<Suspect> common =
          Stream.<Supplier<Optional<Suspect>>>of(
                  placement::losingPackets,
                  () -> commonCallee(sources),
                  () -> commonCaller(sources),
                  placement::slowNetwork,
                  placement::shared)
              .flatMap(rule -> rule.get().stream())
              .findFirst();
      if (common.isPresent()) {
        return List.of(common.get());
      }
    }
    if (sources.size() > 1 && slower.stream().allMatch(one -> slowerCallees(one).isEmpty())) {
      Workload first = deepest(sources);
      List<Workload> others = sources.stream().filter(one -> !one.equals(first)).toList();
      return List.of(own(first).because(Text.of("diagnosis.slow-unordered", Phrases.some(others))));
    }
    return sources.stream().map(this::own).toList();
  }

  /**
   * Guesses the deepest callee if the calls are unknown. A callee's latency is part of its
   * caller's, so it has grown by a similar or larger factor, and was the lower of the two before.
   */
  private Workload deepest(List<Workload> sources) {
    double most = sources.stream().mapToDouble(this::factor).max().orElseThrow();
    return sources.stream()
        .filter(one -> factor(one) * TOLERANCE >= most)
        .min(Comparator.comparingDouble(one -> latency(one).usual()))
        .orElseThrow();
  }

  private double factor(Workload workload) {
    return latency(workload).level() / Math.max(0.001, latency(workload).usual());
  }

  /** Returns the workloads whose own share of the latency has grown, the largest growth first. */
  private List<Workload> sources() {
    List<Workload> slow = slower.stream().filter(one -> measured.slow(one).isPresent()).toList();
    // A fast callee that is called often makes its caller slow by a rise that is small by itself.
    List<Workload> sources =
        slow.stream()
            .flatMap(one -> measured.graph().withAllCallees(one).stream())
            .distinct()
            .filter(one -> slower.contains(one) && ownGrowth(one) > 0)
            .sorted(Comparator.comparingDouble(this::ownGrowth).reversed())
            .toList();
    if (sources.isEmpty()) {
      // They call one another in a circle.
      return slow.stream().limit(1).toList();
    }
    return sources.stream()
        .filter(one -> ownGrowth(one) >= MINOR * ownGrowth(sources.getFirst()))
        .toList();
  }

  private double ownGrowth(Workload caller) {
    double ofCallees =
        slowerCallees(caller).stream()
            .mapToDouble(callee -> latency(callee).growth() * callsPerRequest(callee))
            .sum();
    return latency(caller).growth() - TOLERANCE * ofCallees;
  }

  /** How many times the callee is called for each request to its callers; at least once. */
  private double callsPerRequest(Workload callee) {
    Rise rise = latency(callee);
    double ofCallers =
        measured.graph().callers(callee).stream()
            .mapToDouble(one -> measured.requestsBefore(one, rise).orElse(0))
            .sum();
    return ofCallers == 0
        ? 1
        : Math.max(1, measured.requestsBefore(callee, rise).orElse(0) / ofCallers);
  }

  private List<Workload> slowerCallees(Workload caller) {
    return measured.graph().callees(caller).stream().filter(slower::contains).toList();
  }

  private List<Workload> unmeasuredCallees(Workload caller) {
    return measured.graph().callees(caller).stream()
        .filter(one -> measured.of(one, Signal.LATENCY).isEmpty())
        .toList();
  }

  /**
   * All sources call one workload that has no latency of its own, such as a database, and none of
   * its callers is fast.
   */
  private Optional<Suspect> commonCallee(List<Workload> sources) {
    Rise worst = latency(sources.getFirst());
    for (Workload callee :
        sources.size() > 1 ? unmeasuredCallees(sources.getFirst()) : List.<Workload>of()) {
      Set<Workload> callers = measured.graph().callers(callee);
      if (callers.containsAll(sources)
          && callers.stream().noneMatch(one -> measured.isFast(one, worst))) {
        Suspect suspect =
            new Suspect(
                    CauseKind.SLOW,
                    callee.resource(),
                    Text.of("diagnosis.slow-shared", Phrases.some(sources), callee))
                .in(callee)
                .reason("shared")
                .advise(Text.of("diagnosis.slow-advice", callee));
        sources.stream().limit(3).forEach(one -> suspect.because(latency(one)));
        return Optional.of(MetricRules.fixIfItGoesOn(suspect, worst));
      }
    }
    return Optional.empty();
  }

  /** Every call of one workload is slow, whomever it calls: the delay is on its side. */
  private Optional<Suspect> commonCaller(List<Workload> sources) {
    for (Workload caller : sources.size() > 1 ? slower : List.<Workload>of()) {
      Set<Workload> callees = measured.graph().callees(caller);
      if (sources.stream().allMatch(one -> one.equals(caller) || callees.contains(one))
          && callees.stream().noneMatch(one -> measured.isFast(one, latency(caller)))
          && isAlone(caller, sources)) {
        Suspect suspect =
            new Suspect(
                    CauseKind.SLOW,
                    caller.resource(),
                    Text.of("diagnosis.slow-network", caller, Phrases.some(slowerCallees(caller))))
                .in(caller)
                .reason("network")
                .because(latency(caller))
                .advise(Text.of("diagnosis.slow-network-advice", caller));
        return Optional.of(MetricRules.fixIfItGoesOn(suspect, latency(caller)));
      }
    }
    return Optional.empty();
  }

  /** Callees that all run on one other node point at that node just as well. */
  private static boolean isAlone(Workload caller, List<Workload> sources) {
    return sources.contains(caller)
        || sources.stream().flatMap(one -> one.live().stream()).map(Pod::node).distinct().count()
            > 1;
  }

  private Suspect own(Workload workload) {
    Rise latency = latency(workload);
    Optional<WorkloadRelease> release = measured.releaseBefore(workload, latency);
    Optional<Suspect> traffic =
        release.isPresent() ? Optional.empty() : MoreTraffic.check(measured, workload, latency);
    if (traffic.isPresent()) {
      return MetricRules.fixIfItGoesOn(traffic.get(), latency);
    }
    List<Workload> unmeasured = unmeasuredCallees(workload);
    Text summary =
        unmeasured.isEmpty() || release.isPresent()
            ? Text.of("diagnosis.slow-own", workload)
            : Text.of("diagnosis.slow-or-behind", workload, Phrases.some(unmeasured));
    Suspect suspect =
        new Suspect(CauseKind.SLOW, workload.resource(), summary)
            .in(workload)
            .reason("own")
            .because(latency)
            .because(NoisyNeighbour.unproved(measured, workload, latency))
            .advise(Text.of("diagnosis.slow-advice", workload));
    measured
        .rise(workload, Signal.DROPS)
        .ifPresent(drops -> suspect.reason("network").because(drops));
    List<Workload> waiting =
        measured.graph().allCallers(workload).stream().filter(slower::contains).toList();
    if (!waiting.isEmpty()) {
      suspect.because(Text.of("diagnosis.slow-callers", Phrases.some(waiting)));
    }
    if (release.isPresent()) {
      suspect
          .reason("release")
          .blame(measured.situation(), workload, release.get(), TemplateFields.SPEC);
    } else {
      RecentChange.before(
              measured.situation(), workload, latency.since(), latency.blur().plusMinutes(3))
          .findFirst()
          .ifPresent(edit ->
              suspect
                  .reason("configuration")
                  .because(edit.text())
                  .fix(edit.suspect(summary).proposal()));
    }
    return MetricRules.fixIfItGoesOn(suspect, latency);
  }

  private Rise latency(Workload workload) {
    return measured.rise(workload, Signal.LATENCY).orElseThrow();
  }
}
