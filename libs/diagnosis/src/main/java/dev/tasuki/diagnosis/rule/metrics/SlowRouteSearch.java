package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.metrics.HistogramLabels;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.metrics.SlowRoute.Baseline;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Splits a workload's own histograms by their labels and by release. It only compares like with
 * like: one route is never slow because another is faster.
 */
record SlowRouteSearch(SnapshotMetrics measured, Workload workload) {
  private static final Duration LATELY = Duration.ofMinutes(5);
  private static final Duration SHORTEST = Duration.ofSeconds(30);

  /** A difference between requests that is older than this is how the program works. */
  private static final Duration HABIT = Duration.ofMinutes(30);

  /** Without a past to compare with, a difference must be this many seconds. */
  private static final double PLAIN_DIFFERENCE = 0.25;

  /** A program that warms up loses more of its latency than this leaves. */
  private static final double STEADY = 0.8;

  /** The most telling one. */
  Optional<SlowRoute> find() {
    List<Series> all =
        Stream.of(Signal.TIMED, Signal.TIME_SPENT)
            .flatMap(signal -> measured.all(workload, signal).stream())
            .toList();
    return HistogramSlice.byOperation(all).stream()
        .map(HistogramSlice::withoutFailures)
        .flatMap(this::of)
        .min(
            Comparator.comparing(SlowRoute::baseline)
                .thenComparingDouble(one -> -one.rise().growth()));
  }

  static Optional<WorkloadRelease> release(SnapshotMetrics measured, Workload workload) {
    Situation situation = measured.situation();
    return measured.releaseBefore(
        workload, situation.now(), situation.cluster().snapshot().asked().recent());
  }

  /** A label is only named if the requests without it are faster. */
  private Stream<SlowRoute> of(HistogramSlice operation) {
    List<SlowRoute> found = new ArrayList<>();
    Optional<SlowRoute> whole = changed(operation);
    whole.ifPresent(found::add);
    for (Map.Entry<String, String> label : operation.values(HistogramSlice::isOfTheRequest)) {
      HistogramSlice some = operation.with(label);
      Optional<Rise> apart = slower(some, operation.without(label).since(now().minus(LATELY)));
      if (apart.isEmpty()) {
        continue;
      }
      Optional<SlowRoute> changed = changed(some);
      changed.ifPresent(found::add);
      if (changed.isEmpty() && apart.get().growth() >= PLAIN_DIFFERENCE) {
        boolean isNew = measured.situation().within(HABIT, apart.get().since());
        if (isNew && whole.isPresent() && whole.get().baseline() == Baseline.OWN_PAST) {
          // These requests have appeared, and they are why the route has become slow.
          found.remove(whole.get());
        }
        found.add(
            new SlowRoute(
                workload,
                apart.get(),
                isNew && (whole.isPresent() || isAskedAbout())
                    ? Baseline.OTHER_REQUESTS
                    : Baseline.PERHAPS_BY_DESIGN));
      }
    }
    return found.stream();
  }

  private boolean isAskedAbout() {
    return measured.depth(workload) == 0 && !measured.situation().isOfWholeNamespace();
  }

  private Optional<SlowRoute> changed(HistogramSlice timings) {
    Optional<Rise> released = sinceRelease(timings);
    if (released.isPresent()) {
      return Optional.of(new SlowRoute(workload, released.get(), Baseline.EARLIER_RELEASE));
    }
    return measured
        .unlessOfAStart(workload, timings.latency().flatMap(series -> Rise.in(series, now())))
        .filter(rise ->
            !rise.over() && isSlowNow(rise) && timings.since(rise.since()).latency().isPresent())
        .map(rise -> new SlowRoute(workload, rise, Baseline.OWN_PAST));
  }

  /** Releases are told apart by a label, or else by the time of the rollout. */
  private Optional<Rise> sinceRelease(HistogramSlice timings) {
    List<Map.Entry<String, String>> versions =
        timings.values(HistogramLabels::namesARelease).stream()
            .sorted(
                Comparator.comparing(label -> label.getKey().equals(HistogramLabels.REPLICA_SET)))
            .toList();
    for (Map.Entry<String, String> version : versions) {
      Optional<Rise> rise =
          slowerFromItsStart(timings.with(version), timings.without(version))
              .filter(one ->
                  versions.stream()
                      .filter(other ->
                          other.getKey().equals(version.getKey()) && !other.equals(version))
                      .flatMap(other -> timings.with(other).latency().stream())
                      .allMatch(other -> other.start().isBefore(one.since())));
      if (rise.isPresent()) {
        return rise;
      }
    }
    return release(measured, workload)
        .flatMap(release ->
            slowerFromItsStart(timings.since(release.at()), timings.until(release.at())));
  }

  /** A release is innocent if it was fast at first, or if its predecessor had become slow too. */
  private Optional<Rise> slowerFromItsStart(HistogramSlice present, HistogramSlice earlier) {
    return slower(present, earlier)
        .filter(rise -> {
          Series before = earlier.latency().orElseThrow();
          Instant settled = ApiFields.latest(Stream.of(rise.since(), firstStart()));
          return lastValues(before) < rise.threshold()
              && rise.series().median(settled, settled.plus(SnapshotMetrics.WARM_UP)).orElse(0)
                  >= rise.threshold();
        });
  }

  private Optional<Rise> slower(HistogramSlice these, HistogramSlice others) {
    Optional<Series> lately =
        these.since(ApiFields.latest(Stream.of(now().minus(LATELY), firstStart()))).latency();
    Optional<Series> compared = others.latency();
    if (lately.isEmpty() || compared.isEmpty() || isBriefOrWarmsUp(lately.get())) {
      return Optional.empty();
    }
    Series series = these.latency().orElseThrow();
    double usual = compared.get().median();
    double level = lately.get().median();
    return Optional.of(
            new Rise(
                series, usual, level, (usual + level) / 2, series.start(), series.end(), false))
        .filter(this::isSlowNow);
  }

  private boolean isBriefOrWarmsUp(Series series) {
    Instant begun = series.start().plus(SHORTEST);
    boolean young = ApiFields.latest(starts()).plus(SnapshotMetrics.WARM_UP).isAfter(series.end());
    return begun.isAfter(series.end())
        || (young && series.last() < STEADY * series.median(series.start(), begun).orElseThrow());
  }

  /** Requests to pods that have been replaced since say nothing about the present ones. */
  private boolean isSlowNow(Rise rise) {
    return SnapshotMetrics.isSlow(rise.usual(), rise.level())
        && lastValues(rise.series()) >= rise.threshold()
        && rise.until().minusSeconds(rise.series().window()).isAfter(firstStart());
  }

  private static double lastValues(Series series) {
    return series.median(series.end().minus(SHORTEST), series.end()).orElseThrow();
  }

  private Stream<Instant> starts() {
    return workload.liveContainers().filter(Container::running).map(Container::started);
  }

  private Instant firstStart() {
    return starts().min(Comparator.naturalOrder()).orElse(now());
  }

  private Instant now() {
    return measured.situation().now();
  }
}
