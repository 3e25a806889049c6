package dev.tasuki.incidents.report;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.text.IncidentText.Layout;
import dev.tasuki.incidents.text.IncidentText.Section;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.values.message.ShortText;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The table that can be sent on by itself: who wrote and signed the report, and its ten fields.
 * Each row is bounded; the appendix has what is left out.
 */
record ReportFirstPage(IncidentReport report, Wording words) {
  /** Of the cause and the scope. */
  static final int LONGEST_TEXT = 400;

  private static final int LONGEST_LINE = 160;
  private static final int MOST_LINES = 5;

  List<Section> rows() {
    IncidentReport.Scope scope = report.scope();
    return List.of(
        row("status", Stream.of(status())),
        row("author", Stream.of(authors())),
        row("signer", Stream.of(signer())),
        row(
            "occurred",
            Stream.of(
                report.occurred().map(at -> words.text("incidents.plain", at)).orElse(unknown()))),
        row("detected", Stream.of(words.text("incidents.plain", report.detected()))),
        row("cause", written(report.cause())),
        row(
            "scope",
            Wording.all(
                written(scope.text()),
                words.ifAny("incidents.service", scope.service()),
                words.ifAny(
                    "incidents.targets",
                    ShortText.of(String.join(", ", scope.targets()), LONGEST_LINE)))),
        row("course", new ReportTimeline(report, words).lines().stream()),
        row("time-taken", times()),
        row("recovery", recovery()),
        row("prevention", bounded(prevention())),
        row("evidence", evidence()),
        row("reports", bounded(reports())));
  }

  /** A field is shown even if it is empty. */
  private Section row(String name, Stream<String> lines) {
    List<String> all = lines.toList();
    return new Section(
        words.text("incidents.report." + name),
        all.isEmpty() ? List.of(words.text("incidents.report.none")) : all,
        Layout.ROW);
  }

  private Stream<String> bounded(Stream<String> lines) {
    List<String> all = lines.map(line -> ShortText.of(line, LONGEST_LINE)).toList();
    return Wording.all(
        all.stream().limit(MOST_LINES),
        all.size() > MOST_LINES
            ? Stream.of(words.text("incidents.report.more.appendix", all.size() - MOST_LINES))
            : Stream.empty());
  }

  private String unknown() {
    return words.text("incidents.report.unknown");
  }

  private String status() {
    String status =
        words.text(
            "incidents.report.status.line",
            report.severity(),
            IncidentWords.phase(report.phase(), words.language()),
            report.openItems());
    return report.restrictedTo().isEmpty()
        ? status
        : words.text(
            "incidents.noted", status, words.text("incidents.restricted", report.restrictedTo()));
  }

  /** Those who filled in a field: themselves, or in the form of a run. */
  private String authors() {
    List<String> authors =
        report.course().stream()
            .filter(entry -> entry.kind() == Kind.FIELD)
            .flatMap(entry ->
                IncidentRecord.runOf(entry.by())
                    .map(this::answeredIn)
                    .orElse(Stream.of(entry.by())))
            .distinct()
            .toList();
    return authors.isEmpty() ? unknown() : words.text("incidents.plain", authors);
  }

  private Stream<String> answeredIn(String run) {
    return report.recovery().stream()
        .filter(it -> it.id().equals(run))
        .flatMap(it -> it.answers().stream())
        .filter(answer -> answer.what().equals(GivenAnswer.ANSWER))
        .map(GivenAnswer::person);
  }

  private String signer() {
    return report
        .signature()
        .map(it -> words.text("incidents.report.signer.line", it.by(), it.at(), it.revision()))
        .orElse(words.text("incidents.report.draft", report.revision()));
  }

  static boolean fits(String text) {
    return text.length() <= LONGEST_TEXT && text.lines().count() <= MOST_LINES;
  }

  private Stream<String> written(String text) {
    if (text.isBlank()) {
      return Stream.of(words.text("incidents.report.unfilled"));
    }
    return fits(text)
        ? text.lines()
        : Stream.of(
            words.text(
                "incidents.report.cut",
                ShortText.of(String.join(" ", text.lines().toList()), LONGEST_TEXT)));
  }

  private Stream<String> times() {
    return report.timeTaken().byName().entrySet().stream()
        .map(it ->
            words.text(
                "incidents.report.time",
                words.text("incidents.time." + it.getKey()),
                it.getValue().map(span -> words.text("incidents.plain", span)).orElse(unknown())));
  }

  /** Approvers that several changes all share are named once. */
  private Stream<String> recovery() {
    List<List<String>> approvers =
        report.changes().stream().map(ReportedChange::approvedBy).distinct().toList();
    boolean shared =
        report.changes().size() > 1 && approvers.size() == 1 && !approvers.getFirst().isEmpty();
    return Wording.all(
        bounded(changes(!shared)),
        shared
            ? Stream.of(words.text("incidents.report.approved.all", approvers.getFirst()))
            : Stream.empty());
  }

  /** What still needs somebody comes first, so that it is never what is left out. */
  private Stream<String> changes(boolean withApprovers) {
    return report.changes().stream()
        .sorted(
            Comparator.comparing(
                it -> !it.fate().stands() && it.fate() != ReportedChange.Fate.UNKNOWN))
        .map(it -> {
          String line =
              words.text("incidents.report.tag." + tag(it.fate()), it.title(report.recovery()));
          return withApprovers && !it.approvedBy().isEmpty()
              ? words.text(
                  "incidents.noted", line, words.text("incidents.change.approved", it.approvedBy()))
              : line;
        });
  }

  private static String tag(ReportedChange.Fate fate) {
    if (fate.stands()) {
      return "stands";
    }
    return fate.takenBack() ? "taken-back" : fate.word();
  }

  /**
   * Omits the action item for the review, which prevents nothing by itself. That item begins with
   * the incident id.
   */
  private Stream<String> prevention() {
    return report.prevention().stream()
        .filter(it -> !it.what().startsWith(report.id() + ": "))
        .map(words::actionItem);
  }

  private Stream<String> evidence() {
    return report.evidence().isEmpty()
        ? Stream.empty()
        : Stream.of(words.text("incidents.report.evidence.count", report.evidence().size()));
  }

  private Stream<String> reports() {
    return Wording.all(
        report.reports().duties().stream().map(words::notification),
        updates("outside", report.reports().outside()),
        updates("inside", report.reports().inside()));
  }

  private Stream<String> updates(String name, List<IncidentEntry> updates) {
    return updates.isEmpty()
        ? Stream.empty()
        : Stream.of(
            words.text(
                "incidents.report.updates." + name,
                updates.size(),
                words.shortTime(updates.getFirst().at())));
  }
}
