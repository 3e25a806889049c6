package dev.tasuki.incidents.report;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.incidents.text.IncidentText.Section;
import dev.tasuki.incidents.text.Wording;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** A report in words: three lines, what was changed, decided and left, and the ten fields. */
public final class ReportText {
  private static final Set<Kind> DECISIONS =
      Set.of(
          Kind.COMMAND_TAKEN,
          Kind.SEVERITY,
          Kind.RUN_APPROVED,
          Kind.RUN_DENIED,
          Kind.RUN_ANSWERED,
          Kind.DUTY_WAIVED,
          Kind.SETTLED,
          Kind.CLOSED);

  /** Work on the report itself, which the fields show. */
  private static final Set<Kind> PAPERWORK =
      Set.of(Kind.FIELD, Kind.LINK, Kind.TODO, Kind.TODO_TICKET, Kind.SIGNED);

  private final IncidentReport report;
  private final Wording words;

  private ReportText(IncidentReport report, Wording words) {
    this.report = report;
    this.words = words;
  }

  public static IncidentText of(IncidentReport report, Locale language, ZoneId zone) {
    return new ReportText(report, new Wording(language, zone)).text();
  }

  /** The report as data, with its three lines in words. */
  public static IncidentReport withOverview(IncidentReport report, Locale language, ZoneId zone) {
    return report.with(new ReportOverview(report, new Wording(language, zone)).lines());
  }

  private IncidentText text() {
    IncidentReport.Scope scope = report.scope();
    return new IncidentText(
        words.headline(report.drill(), words.text("report.headline", report.id(), report.title())),
        List.of(
            words.section("report.overview", new ReportOverview(report, words).lines().stream()),
            field("changes", changes()),
            field(
                "decisions",
                report.course().stream()
                    .filter(it -> DECISIONS.contains(it.kind()))
                    .map(this::entry)),
            field("left", left()),
            field(
                "occurred",
                Stream.of(
                    report
                        .occurred()
                        .map(at -> words.text("plain", at))
                        .orElse(words.text("report.unfilled")))),
            field("detected", Stream.of(words.text("plain", report.detected()))),
            field("cause", written(report.cause())),
            field(
                "scope",
                Wording.all(
                    written(scope.text()),
                    words.ifAny("report.symptom", scope.symptom()),
                    words.ifAny("service", scope.service()),
                    words.ifAny("targets", String.join(", ", scope.targets())))),
            field("course", course()),
            field("time-taken", times()),
            field(
                "recovery",
                report.recovery().stream().filter(run -> !Bookkeeping.is(run)).flatMap(this::run)),
            field("prevention", report.prevention().stream().map(words::todo)),
            field(
                "evidence",
                report.evidence().stream()
                    .map(
                        it ->
                            words.text(
                                "report.evidence.line", it.title(), it.reference(), it.by()))),
            field(
                "reports",
                Wording.all(
                    report.reports().duties().stream().map(words::duty),
                    Stream.concat(
                            report.reports().outside().stream(), report.reports().inside().stream())
                        .sorted(Comparator.comparingInt(IncidentEntry::number))
                        .map(this::entry))),
            words.section(
                "report.review",
                IncidentReport.REVIEW.stream()
                    .flatMap(
                        name ->
                            words.ifAny("report." + name, report.review().getOrDefault(name, "")))),
            words.section("report.about", about())));
  }

  /** A field is there also where it has nothing to say. */
  private Section field(String name, Stream<String> lines) {
    Section section = words.section("report." + name, lines);
    return section.lines().isEmpty()
        ? new Section(section.heading(), List.of(words.text("report.none")))
        : section;
  }

  private String entry(IncidentEntry entry) {
    return words.entry(entry, report.recovery());
  }

  private Stream<String> written(String text) {
    return text.isBlank() ? Stream.of(words.text("report.unfilled")) : text.lines();
  }

  /** What a scan found and responders settled is no change of a run, and may speak of one. */
  private Stream<String> changes() {
    Stream<String> settled =
        report.course().stream()
            .filter(it -> it.kind() == Kind.SETTLED)
            .filter(
                it ->
                    report.changes().stream()
                        .noneMatch(
                            change ->
                                change.fate() == ReportedChange.Fate.SETTLED
                                    && it.subject().startsWith(change.what())))
            .map(it -> words.text("report.found", it.subject(), it.by(), it.text()));
    return Wording.all(
        report.changes().stream().map(this::change),
        settled,
        report.changes().isEmpty()
            ? Stream.empty()
            : Stream.of(words.text("report.changes.limit")));
  }

  private String change(ReportedChange change) {
    List<String> notes =
        Wording.all(
                Stream.of(words.text("report.change.made", change.target(), change.at())),
                words.ifAny("change.approved", String.join(", ", change.approvedBy())),
                Stream.of(change.run()))
            .toList();
    return words.text(
        "noted",
        words.text(
            "report.change." + change.fate().word(), change.what(), change.detail(), change.by()),
        notes);
  }

  private Stream<String> about() {
    return Wording.all(
        Stream.of(
            report
                .signature()
                .map(
                    it -> words.text("report.signed", it.by(), it.at(), it.revision(), it.digest()))
                .orElse(words.text("report.draft", report.revision())),
            words.text(
                "report.severity",
                report.severity(),
                IncidentWords.phase(report.phase(), words.language()))),
        words.ifAny("restricted", report.restrictedTo()),
        report.course().stream()
            .filter(it -> it.kind() == Kind.COMMAND_ASSIGNED)
            .map(it -> words.text("report.commander.unconfirmed", it.subject(), it.at())),
        report.commanders().stream()
            .map(
                it ->
                    it.until()
                        .map(until -> words.text("report.commander", it.person(), it.from(), until))
                        .orElse(words.text("commander", it.person(), it.from()))),
        report.links().entrySet().stream().map(link -> link.getKey() + ": " + link.getValue()));
  }

  private Stream<String> left() {
    return Wording.all(
        report.left().stream().map(it -> IncidentWords.obstacle(it).in(words.language())),
        words.missing(report.missing()),
        report.prevention().stream().filter(it -> it.done().isEmpty()).map(words::todo));
  }

  private Stream<String> course() {
    int leftOut = report.revision() - report.course().size();
    return Wording.all(
        report.course().stream().filter(it -> !PAPERWORK.contains(it.kind())).map(this::entry),
        leftOut > 0 ? Stream.of(words.text("report.left-out", leftOut)) : Stream.empty());
  }

  private Stream<String> times() {
    return report.timeTaken().byName().entrySet().stream()
        .map(
            it ->
                words.text(
                    "report.time",
                    words.text("time." + it.getKey()),
                    it.getValue()
                        .map(span -> words.text("plain", span))
                        .orElse(words.text("report.unknown"))));
  }

  private Stream<String> run(IncidentRun run) {
    return Wording.all(
        Stream.of(words.text("report.run", run.title(), run.requester(), words.run(run))),
        Bookkeeping.realChanges(run).map(change -> words.change(run, change)));
  }
}
