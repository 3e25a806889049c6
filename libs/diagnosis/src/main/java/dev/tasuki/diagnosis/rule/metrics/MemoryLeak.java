package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.metrics.Trend;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;

/** The memory of a container grows at a steady rate towards its limit. */
final class MemoryLeak {
  private static final Duration SOON = Duration.ofMinutes(15);
  private static final Duration LATER = Duration.ofHours(2);

  /**
   * Memory use above this multiple of the previous release's use is no longer treated as startup
   * growth.
   */
  private static final double OF_EARLIER_RELEASE = 1.5;

  /**
   * The previous release's memory use may have grown at up to this fraction of the current rate.
   */
  private static final double OF_THE_SLOPE = 0.25;

  private MemoryLeak() {}

  static Optional<Suspect> check(SnapshotMetrics measured, Workload workload) {
    return measured.all(workload, Signal.MEMORY).stream()
        .flatMap(series -> check(measured, workload, series).stream())
        .findFirst();
  }

  private static Optional<Suspect> check(
      SnapshotMetrics measured, Workload workload, Series memory) {
    String written = SnapshotMetrics.limit(workload, memory.part(), "memory");
    double limit = ApiFields.quantity(written);
    Optional<Instant> killed = lastKill(measured, workload, memory.part());
    Optional<Trend> growth =
        growth(memory, measured.situation().now())
            .or(() -> killed.flatMap(at -> memory.until(at).flatMap(before -> growth(before, at))));
    if (growth.isEmpty() || limit == 0) {
      return Optional.empty();
    }
    Trend trend = growth.get();
    Duration left = trend.timeTo(limit);
    double share = trend.series().last() / limit;
    Optional<WorkloadRelease> release = releaseThatBeganIt(measured, workload, trend);
    boolean threatens =
        killed.isPresent()
            || (share >= 0.5 && left.compareTo(SOON) <= 0)
            || ((share >= 0.8 || release.isPresent()) && left.compareTo(LATER) <= 0);
    if (!threatens || (killed.isEmpty() && wasFreedBefore(workload, trend))) {
      return Optional.empty();
    }
    Text where = Text.of("diagnosis.container", memory.part(), workload);
    Suspect suspect =
        new Suspect(
                CauseKind.MEMORY_LEAK,
                workload.resource(),
                killed.isPresent()
                    ? Text.of("diagnosis.leak-killed", where, written)
                    : Text.of("diagnosis.leak", where, written, Situation.rounded(left)))
            .in(workload)
            .at("", memory.part())
            .because(trend)
            .advise(Text.of("diagnosis.leak-advice"));
    measured
        .of(workload, Signal.RESTARTS, memory.part())
        .filter(restarts -> restarts.last() > 0)
        .ifPresent(restarts -> suspect.because(restarts.text(restarts.last())));
    if (release.isPresent()) {
      suspect
          .reason("release")
          .blame(measured.situation(), workload, release.get(), TemplateFields.SPEC);
    }
    return Optional.of(suspect);
  }

  /** By at least a twentieth, since the memory of a healthy program creeps too. */
  static Optional<Trend> growth(Series memory, Instant now) {
    return Trend.in(memory, now)
        .filter(trend -> trend.series().last() > trend.from() * 1.05 && trend.perSecond() > 0);
  }

  /**
   * Whether garbage collection has already brought memory use down from this level since the pods
   * started.
   */
  private static boolean wasFreedBefore(Workload workload, Trend trend) {
    // The series of a pod that is gone stays for some minutes.
    Instant settled = workload.lastStart().plus(Duration.ofMinutes(5));
    return trend.series().between(settled, trend.since()).stream()
        .anyMatch(value -> value >= 0.95 * trend.series().last());
  }

  private static Optional<Instant> lastKill(
      SnapshotMetrics measured, Workload workload, String container) {
    return workload
        .liveContainers()
        .filter(one -> one.name().equals(container) && one.outOfMemory())
        .map(Container::ended)
        .filter(measured.situation()::recent)
        .max(Comparator.naturalOrder());
  }

  /** The release before it ran on much less, and grew far more slowly or not at all. */
  private static Optional<WorkloadRelease> releaseThatBeganIt(
      SnapshotMetrics measured, Workload workload, Trend trend) {
    Optional<WorkloadRelease> release =
        measured.releaseBefore(
            workload,
            trend.series().end(),
            measured.situation().cluster().snapshot().asked().recent());
    Optional<Series> earlier = release.flatMap(one -> trend.series().until(one.at()));
    if (earlier.isEmpty()
        || growth(earlier.get(), release.get().at())
            .filter(then -> then.perSecond() > OF_THE_SLOPE * trend.perSecond())
            .isPresent()) {
      return Optional.empty();
    }
    return trend.series().last() >= OF_EARLIER_RELEASE * Collections.max(earlier.get().values())
        ? release
        : Optional.empty();
  }
}
