package dev.tasuki.incidents.report;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.incidents.text.IncidentText.Section;
import dev.tasuki.incidents.text.Wording;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** A report in words: its first page, and an appendix with the details and the log. */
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
    Wording words = new Wording(language, zone);
    return new ReportText(report, report.hasFirstLayout() ? words.withPlainStates() : words).text();
  }

  /** The report as data, with its three lines in words. */
  public static IncidentReport withOverview(IncidentReport report, Locale language, ZoneId zone) {
    return report.with(new ReportOverview(report, new Wording(language, zone)).lines());
  }

  private IncidentText text() {
    return new IncidentText(
        words.headline(
            report.drill(), words.text("incidents.report.headline", report.id(), report.title())),
        Stream.concat(new ReportFirstPage(report, words).rows().stream(), appendix()).toList());
  }

  private Stream<Section> appendix() {
    return Stream.of(
        words.section("incidents.report.appendix", about()).as(IncidentText.Layout.NEW_PAGE),
        words.section("incidents.report.written", written()),
        field("changes", changes()),
        field(
            "decisions",
            report.course().stream().filter(it -> DECISIONS.contains(it.kind())).map(this::entry)),
        field("left", left()),
        words.section(
            "incidents.report.prevention.done",
            report.prevention().stream()
                .filter(it -> it.done().isPresent())
                .map(words::actionItem)),
        words.section(
            "incidents.report.review",
            IncidentReport.REVIEW.stream()
                .flatMap(name ->
                    words.ifAny(
                        "incidents.report." + name, report.review().getOrDefault(name, "")))),
        words.section(
            "incidents.runs",
            report.recovery().stream()
                .filter(run -> !Bookkeeping.is(run))
                .map(run -> words.text("incidents.report.run", words.run(run), run.requester()))),
        words.section(
            "incidents.report.evidence.all",
            report.evidence().stream()
                .map(it ->
                    words.text(
                        "incidents.report.evidence.line",
                        it.title(),
                        it.reference(),
                        keeper(it.by())))),
        words.section(
            "incidents.duties", report.reports().duties().stream().map(words::notification)),
        field("log", course()));
  }

  /** A field is shown even if it is empty. */
  private Section field(String name, Stream<String> lines) {
    Section section = words.section("incidents.report." + name, lines);
    return section.lines().isEmpty()
        ? new Section(section.heading(), List.of(words.text("incidents.report.none")))
        : section;
  }

  private String entry(IncidentEntry entry) {
    return words.entry(entry, report.recovery());
  }

  /** A run by its title, or a user. */
  private String keeper(String by) {
    return report.recovery().stream()
        .filter(run -> run.id().equals(by))
        .map(words::title)
        .findAny()
        .orElse(by);
  }

  /** What the first page has no room for. */
  private Stream<String> written() {
    return Wording.all(
        whole("incidents.summary.cause.line", report.cause()),
        whole("incidents.summary.scope.line", report.scope().text()),
        words.ifAny("incidents.report.symptom", report.scope().symptom()));
  }

  private Stream<String> whole(String key, String text) {
    return ReportFirstPage.fits(text) ? Stream.empty() : words.text(key, text).lines();
  }

  /**
   * Lists the changes, and separately the settled cleanup items that a scan found, which may or may
   * not refer to one of those changes.
   */
  private Stream<String> changes() {
    Stream<String> settled =
        report.course().stream()
            .filter(it -> it.kind() == Kind.SETTLED)
            .filter(it ->
                report.changes().stream()
                    .noneMatch(change ->
                        change.fate() == ReportedChange.Fate.SETTLED
                            && change.isNamed(it.subject())))
            .map(it -> words.text("incidents.report.found", it.subject(), it.by(), it.text()));
    return Wording.all(
        report.changes().stream().map(this::change),
        settled,
        report.changes().isEmpty()
            ? Stream.empty()
            : Stream.of(words.text("incidents.report.changes.limit")));
  }

  private String change(ReportedChange change) {
    List<String> notes =
        Wording.all(
                Stream.of(words.text("incidents.report.change.made", change.target(), change.at())),
                words.ifAny("incidents.change.approved", String.join(", ", change.approvedBy())),
                Stream.of(change.run()))
            .toList();
    return words.text(
        "incidents.noted",
        words.text(
            "incidents.report.change." + change.fate().word(),
            change.title(report.recovery()),
            change.detailInWords(report.recovery()),
            change.by()),
        notes);
  }

  private Stream<String> about() {
    return Wording.all(
        Stream.of(
            report
                .signature()
                .map(it ->
                    words.text(
                        "incidents.report.signed", it.by(), it.at(), it.revision(), it.digest()))
                .orElse(words.text("incidents.report.draft", report.revision())),
            words.text("incidents.report.zone", words.zone(report.detected()))),
        report.course().stream()
            .filter(it -> it.kind() == Kind.COMMAND_ASSIGNED)
            .map(it -> words.text("incidents.report.commander.unconfirmed", it.subject(), it.at())),
        report.commanders().stream()
            .map(it ->
                it.until()
                    .map(until ->
                        words.text("incidents.report.commander", it.person(), it.from(), until))
                    .orElse(words.text("incidents.commander", it.person(), it.from()))),
        report.links().entrySet().stream().map(link -> link.getKey() + ": " + link.getValue()));
  }

  private Stream<String> left() {
    return Wording.all(
        report.left().stream()
            .map(it -> IncidentWords.obstacle(it, report.recovery()).in(words.language())),
        words.missing(report.missing()),
        report.prevention().stream().filter(it -> it.done().isEmpty()).map(words::actionItem));
  }

  private Stream<String> course() {
    int leftOut = report.revision() - report.course().size();
    return Wording.all(
        report.course().stream().filter(it -> !PAPERWORK.contains(it.kind())).map(this::entry),
        leftOut > 0 ? Stream.of(words.text("incidents.report.left-out", leftOut)) : Stream.empty());
  }
}
