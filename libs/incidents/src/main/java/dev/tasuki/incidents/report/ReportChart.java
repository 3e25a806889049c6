package dev.tasuki.incidents.report;

import dev.tasuki.incidents.model.IncidentFinding;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.runs.finding.SeriesChart;
import dev.tasuki.runs.view.parts.RunChange;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The metric of an incident's finding, with the changes of all of its runs.
 *
 * @param period its first and last time, in the zone of the report
 * @param legend what its marks mean
 * @param recovery what was last measured after a change, or that nothing was
 */
public record ReportChart(SeriesChart series, String period, String legend, String recovery) {
  /**
   * The last series that was measured after a change, or else the last that a diagnosis has read.
   */
  public static Optional<ReportChart> of(IncidentReport report, Locale language, ZoneId zone) {
    List<IncidentFinding> findings =
        report.recovery().reversed().stream()
            .flatMap(run -> run.finding().stream())
            .filter(it -> it.series().isPresent())
            .toList();
    if (findings.isEmpty()) {
      return Optional.empty();
    }
    IncidentFinding finding =
        findings.stream()
            .filter(it -> it.recovery().isPresent())
            .findFirst()
            .orElse(findings.getFirst());
    List<Instant> changes =
        report.recovery().stream().flatMap(Bookkeeping::realChanges).map(RunChange::at).toList();
    Wording words = new Wording(language, zone);
    String recovery =
        finding
            .recovery()
            .map(it -> it.in(language))
            .orElse(words.text("incidents.chart.unmeasured"));
    return SeriesChart.of(finding.series().orElseThrow(), changes, language)
        .map(series ->
            new ReportChart(
                series,
                words.text(
                    "incidents.chart.period",
                    words.shortTime(series.from()),
                    words.shortTime(series.until()),
                    series.last()),
                legend(series, words),
                recovery));
  }

  private static String legend(SeriesChart series, Wording words) {
    String dashed =
        words.text(series.limit() ? "incidents.chart.legend.limit" : "incidents.chart.legend");
    return series.changes().isEmpty()
        ? dashed
        : words.text("incidents.chart.legend.changes", dashed);
  }
}
