package dev.tasuki.incidents.report;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.values.message.ShortText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The course of an incident in a few lines. Of the texts of the log it quotes only the notes of
 * responders; these and the titles of runbooks are in the language in which they were written.
 */
record ReportTimeline(IncidentReport report, Wording words) {
  private static final int MOST = 11;
  private static final int LONGEST_NOTE = 120;

  /** Of too many lines, those of the highest rank are left out first. */
  private record Line(Instant at, int rank, String text) {}

  List<String> lines() {
    List<Line> all = new ArrayList<>();
    report
        .occurred()
        .ifPresent(at -> all.add(new Line(at, 0, words.text("incidents.timeline.occurred"))));
    all.add(new Line(report.detected(), 0, words.text("incidents.timeline.detected")));
    report.course().forEach(entry -> line(entry).ifPresent(all::add));
    report.recovery().forEach(run -> line(run).ifPresent(all::add));
    Stream<String> shown =
        all.stream()
            .sorted(
                Comparator.comparingInt(Line::rank)
                    .thenComparing(Line::at, Comparator.reverseOrder()))
            .limit(MOST)
            .sorted(Comparator.comparing(Line::at).thenComparingInt(all::indexOf))
            .map(line -> words.shortTime(line.at()) + " " + line.text());
    return Wording.all(
            shown,
            all.size() > MOST
                ? Stream.of(words.text("incidents.report.more.appendix", all.size() - MOST))
                : Stream.empty())
        .toList();
  }

  private Optional<Line> line(IncidentEntry entry) {
    return switch (entry.kind()) {
      case OPENED -> line(entry, 0, words.text("incidents.timeline.opened", entry.subject()));
      case CLOSED -> line(entry, 3, words.text("incidents.timeline.closed"));
      case COMMAND_TAKEN ->
          line(
              entry,
              entry.subject().isEmpty() ? 2 : 4,
              words.text("incidents.timeline.commander", entry.by()));
      case SEVERITY, RAISED_BY_TIME ->
          line(entry, 2, words.text("incidents.timeline.severity", entry.subject()));
      case PHASE ->
          line(
              entry,
              entry.subject().equals(IncidentPhase.RESOLVED.word()) ? 1 : 3,
              words.text("incidents.timeline.phase." + entry.subject()));
      case OUTSIDE_NEWS -> line(entry, 5, words.text("incidents.timeline.customers"));
      case FACT -> note(entry);
      default -> Optional.empty();
    };
  }

  /** A note stands at the time that it speaks of, and never displaces a milestone. */
  private Optional<Line> note(IncidentEntry entry) {
    if (report.hasFirstLayout() || entry.by().isEmpty() || entry.by().contains(":")) {
      return Optional.empty();
    }
    Instant at = entry.subject().isEmpty() ? entry.at() : Instant.parse(entry.subject());
    String text = ShortText.of(String.join(" ", entry.text().lines().toList()), LONGEST_NOTE);
    return Optional.of(new Line(at, 6, words.text("incidents.timeline.note", entry.by(), text)));
  }

  private static Optional<Line> line(IncidentEntry entry, int rank, String text) {
    return Optional.of(new Line(entry.at(), rank, text));
  }

  /** A run that changed something, at its first change. */
  private Optional<Line> line(IncidentRun run) {
    // "Refused" or "denied" would suggest that it had done nothing.
    String state =
        run.endedBadly() ? words.text("incidents.timeline.unsuccessful") : words.state(run);
    return Bookkeeping.realChanges(run)
        .findFirst()
        .map(first ->
            new Line(first.at(), 2, words.text("incidents.timeline.run", words.title(run), state)));
  }
}
