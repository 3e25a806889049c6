package dev.tasuki.incidents.report;

import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.report.ReportedChange.Fate;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.values.message.ShortText;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A report in three lines: what happened, why, and how it stands. */
record ReportOverview(IncidentReport report, Wording words) {
  private static final int TEXT = 200;
  private static final int NAMED = 3;

  List<String> lines() {
    return List.of(
        happened(), words.text("incidents.report.why", written(report.cause())), stands());
  }

  private String happened() {
    return words.text(
        "incidents.report.happened",
        report.title(),
        report.severity(),
        report.detected(),
        report
            .timeTaken()
            .resolve()
            .map(span -> words.text("incidents.report.happened.resolved", span))
            .orElse(words.text("incidents.report.happened.unresolved")),
        written(report.scope().text()));
  }

  private String written(String text) {
    return text.isBlank()
        ? words.text("incidents.report.unfilled")
        : ShortText.of(String.join(" ", text.strip().lines().toList()), TEXT);
  }

  private String stands() {
    List<String> standing =
        report.changes().stream()
            .filter(it -> it.fate().stands())
            .map(it -> words.text("incidents.report.quoted", it.what()))
            .toList();
    List<String> named =
        Wording.all(
                standing.stream().limit(NAMED),
                standing.size() > NAMED
                    ? Stream.of(words.text("incidents.report.more", standing.size() - NAMED))
                    : Stream.empty())
            .toList();
    List<String> others =
        Wording.all(
                count("done", Fate.DONE::equals),
                count("taken-back", Fate::takenBack),
                count("settled", Fate.SETTLED::equals),
                count("unknown", Fate.UNKNOWN::equals))
            .toList();
    String key = named.isEmpty() ? "incidents.report.stands.none" : "incidents.report.stands.some";
    return words.text(
        report.signature().isPresent()
            ? "incidents.report.stands"
            : "incidents.report.stands.draft",
        IncidentWords.phase(report.phase(), words.language()),
        words.text(others.isEmpty() ? key : key + ".others", named, others),
        report.openItems());
  }

  private Stream<String> count(String name, Predicate<Fate> which) {
    long count = report.changes().stream().map(ReportedChange::fate).filter(which).count();
    return count == 0
        ? Stream.empty()
        : Stream.of(words.text("incidents.report.count." + name, count));
  }
}
