package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * A container waits for CPU time at its limit. Many do that all day without harm, so it counts only
 * if it is new and requests suffer, or may.
 */
final class CpuThrottled {
  /** Where no latency would show the harm, it must be throttled at least this often. */
  private static final double HEAVILY = 0.5;

  private CpuThrottled() {}

  static Optional<Suspect> check(SnapshotMetrics measured, Workload workload) {
    Optional<Rise> worst =
        measured.all(workload, Signal.THROTTLED).stream()
            .flatMap(series -> measured.rise(workload, series).stream())
            .max(Comparator.comparingDouble(Rise::level));
    Optional<Rise> throttled = worst.or(() -> sinceItGotALimit(measured, workload));
    if (throttled.isEmpty()) {
      return Optional.empty();
    }
    Optional<Rise> harm = measured.harm(workload);
    boolean mayHarm =
        !measured.isWatched(workload)
            && throttled.get().level() >= HEAVILY
            && !throttled.get().over()
            && !measured.situation().services().of(workload).isEmpty();
    if (harm.isEmpty() && !mayHarm) {
      return Optional.empty();
    }
    Suspect suspect = suspect(measured, workload, throttled.get());
    harm.ifPresent(suspect::because);
    return Optional.of(MetricRules.fixIfItGoesOn(suspect, throttled.get()));
  }

  /** A container without a limit has no such series, so there is no time before to compare with. */
  private static Optional<Rise> sinceItGotALimit(SnapshotMetrics measured, Workload workload) {
    Optional<WorkloadRelease> release =
        WorkloadRelease.of(measured.situation().cluster(), workload)
            .filter(one ->
                measured.situation().recent(one.at())
                    && one.touching(TemplateFields.limit("cpu")).stream()
                        .anyMatch(change -> change.before().isEmpty()));
    if (release.isEmpty()) {
      return Optional.empty();
    }
    return measured.all(workload, Signal.THROTTLED).stream()
        .map(series -> Rise.fromZero(series, release.get().at(), measured.situation().now()))
        .flatMap(rise -> measured.unlessOfAStart(workload, rise).stream())
        .findFirst();
  }

  private static Suspect suspect(SnapshotMetrics measured, Workload workload, Rise throttled) {
    String container = throttled.series().part();
    String limit = SnapshotMetrics.limit(workload, container, "cpu");
    Optional<WorkloadRelease> release = measured.releaseBefore(workload, throttled);
    Optional<Suspect> traffic =
        release.isPresent() ? Optional.empty() : MoreTraffic.check(measured, workload, throttled);
    if (traffic.isPresent()) {
      return traffic.get();
    }
    Text where = Text.of("diagnosis.container", container, workload);
    Suspect suspect =
        new Suspect(
                CauseKind.CPU_THROTTLED,
                workload.resource(),
                Text.of("diagnosis.throttled", limit.isEmpty() ? "?" : limit, where))
            .in(workload)
            .at("", container)
            .because(throttled);
    if (release.isPresent()) {
      boolean lowered = release.get().touches(TemplateFields.limit("cpu"));
      return suspect
          .reason(lowered ? "limit" : "release")
          .blame(
              measured.situation(),
              workload,
              release.get(),
              lowered ? TemplateFields.limit("cpu") : TemplateFields.SPEC);
    }
    measured
        .of(workload, Signal.CPU, container)
        .ifPresent(
            cpu -> cpu.medianDuring(throttled).ifPresent(used -> suspect.because(cpu.text(used))));
    if (measured
        .of(workload, Signal.REQUESTS)
        .filter(one -> isAsBefore(one, throttled))
        .isPresent()) {
      suspect.ruledOut(Text.of("diagnosis.not-traffic"));
    }
    return suspect
        .reason("use")
        .fix(
            limit.isEmpty()
                ? ProposedFix.manual(Text.of("diagnosis.throttled-advice"))
                : ProposedFix.raiseCpu(workload, container, limit));
  }

  /** Compared with its oldest values, since noise can hide a rise. */
  private static boolean isAsBefore(Series requests, Rise throttled) {
    Instant began = requests.start();
    double before =
        requests
            .median(began, began.plus(Duration.between(began, throttled.since()).dividedBy(2)))
            .orElse(0);
    return requests.medianDuring(throttled).orElse(Double.POSITIVE_INFINITY) <= 1.2 * before;
  }
}
