package dev.tasuki.incidents.report;

import dev.tasuki.incidents.report.IncidentMetrics.Spread;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.incidents.text.Wording;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The metrics of a period in words. */
public final class MetricsText {
  private MetricsText() {}

  public static IncidentText of(IncidentMetrics metrics, Locale language, ZoneId zone) {
    Wording words = new Wording(language, zone);
    List<IncidentText.Section> sections = new ArrayList<>();
    sections.add(
        words.section(
            "incidents.figures.all",
            Wording.all(
                Stream.of(
                    words.text("incidents.figures.count", metrics.incidents(), metrics.drills())),
                times(metrics.times(), words),
                Stream.of(
                    words.text(
                        "incidents.figures.todos",
                        metrics.todos(),
                        metrics.todosInTime(),
                        metrics.todosOverdue())))));
    for (IncidentMetrics.OfSeverity one : metrics.severities()) {
      sections.add(
          new IncidentText.Section(
              one.severity().word(),
              Wording.all(
                      Stream.of(words.text("incidents.figures.incidents", one.incidents())),
                      times(one.times(), words))
                  .toList()));
    }
    sections.add(
        words.section(
            "incidents.figures.runbooks",
            metrics.runbooks().stream()
                .map(it ->
                    words.text(
                        "incidents.figures.runbook",
                        it.runbook(),
                        it.runs(),
                        it.executions(),
                        it.succeeded(),
                        it.undone()))));
    sections.add(
        words.section(
            "incidents.figures.people",
            metrics.people().stream()
                .map(it ->
                    words.text(
                        "incidents.figures.person",
                        it.person(),
                        it.incidents(),
                        it.inCommand(),
                        it.callsAnswered(),
                        it.atNight(),
                        it.decisions()))));
    return new IncidentText(
        words.text("incidents.figures.headline", metrics.from(), metrics.until()), sections);
  }

  private static Stream<String> times(List<Spread> times, Wording words) {
    return times.stream()
        .map(it ->
            words.text(
                "incidents.figures.time",
                words.text("incidents.time." + it.name()),
                it.median(),
                it.p90(),
                it.incidents()));
  }
}
