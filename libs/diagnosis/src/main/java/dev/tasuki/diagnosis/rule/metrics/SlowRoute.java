package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.SeriesExcerpt;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Set;

/**
 * Requests of one kind that are slow by a workload's own histogram.
 *
 * @param rise its usual value is that of what they were compared with
 */
record SlowRoute(Workload workload, Rise rise, Baseline baseline) {
  /** What they are slower than, the most telling first. */
  enum Baseline {
    EARLIER_RELEASE,
    OWN_PAST,
    OTHER_REQUESTS,
    /** Other requests too, but nothing suggests that the difference is a fault. */
    PERHAPS_BY_DESIGN
  }

  boolean hasChanged() {
    return baseline == Baseline.EARLIER_RELEASE || baseline == Baseline.OWN_PAST;
  }

  boolean harms() {
    return baseline != Baseline.PERHAPS_BY_DESIGN;
  }

  MeasuredHarm harm() {
    Series series = rise.series();
    String level = series.shown(rise.level());
    String usual = series.shown(rise.usual());
    Text text =
        switch (baseline) {
          case OWN_PAST -> rise.text();
          case EARLIER_RELEASE ->
              Text.of("diagnosis.route-than-release", series.operation(), level, usual);
          case OTHER_REQUESTS, PERHAPS_BY_DESIGN ->
              Text.of("diagnosis.route-than-others", series.operation(), level, usual);
        };
    return new MeasuredHarm(text, SeriesExcerpt.of(rise));
  }

  Suspect suspect(SnapshotMetrics measured) {
    Text operation = rise.series().operation();
    Text summary =
        switch (baseline) {
          case EARLIER_RELEASE -> Text.of("diagnosis.route-slow-release", operation);
          case OWN_PAST -> Text.of("diagnosis.route-slow", operation);
          case OTHER_REQUESTS, PERHAPS_BY_DESIGN -> Text.of("diagnosis.route-slow-some", operation);
        };
    Suspect suspect =
        new Suspect(CauseKind.SLOW, workload.resource(), summary)
            .in(workload)
            .reason("route")
            .because(harm().text())
            .because(Text.of("diagnosis.route-histogram", rise.series().part()))
            .because(
                baseline == Baseline.OTHER_REQUESTS
                    ? Text.of("diagnosis.route-no-past")
                    : Text.EMPTY)
            .advise(Text.of("diagnosis.route-advice", workload));
    Set<Workload> called = measured.graph().callees(workload);
    if (baseline == Baseline.EARLIER_RELEASE) {
      suspect.reason("release");
      SlowRouteSearch.release(measured, workload)
          .ifPresent(release ->
              suspect.blame(measured.situation(), workload, release, TemplateFields.SPEC));
    } else if (!called.isEmpty()) {
      suspect.because(Text.of("diagnosis.route-calls", Phrases.some(called)));
    }
    return suspect;
  }
}
