package dev.tasuki.incidents.report;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.runs.view.CleanUp;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.ChangeTry;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One change of a run, and what has become of it as far as the record tells.
 *
 * @param by who settled it; otherwise empty
 * @param detail the proof of who settled it, or the title of its clean-up; otherwise empty
 */
public record ReportedChange(
    Instant at,
    String what,
    String target,
    String run,
    List<String> approvedBy,
    Fate fate,
    String by,
    String detail) {
  /** The maximum length that an incident accepts for a cleanup item. */
  private static final int LINE = 300;

  /** The incident counts what these put in place as a cleanup item, until it is gone. */
  private static final Set<String> WATCHED =
      Set.of(
          "alertmanager.silence",
          "argocd.pause-autosync",
          "aws.ec2.isolate-instance",
          "aws.iam.contain-principal",
          "kubernetes.quarantine");

  public ReportedChange {
    approvedBy = List.copyOf(approvedBy);
  }

  /** What has become of a change. */
  public enum Fate {
    /** Its run ended well, and nothing is meant to take it back. */
    DONE,
    /** Its run is still open, or it is meant for a time and has not been lifted. */
    STANDS,
    /** Its run did not come to a good end, and did not take it back. */
    STANDS_AFTER_FAILURE,
    /** Its script ran and failed, and was not undone. */
    FAILED,
    UNDO_FAILED,
    /** The step of a {@code finally} that ends it has not been done. */
    NOT_CLEANED_UP,
    UNDONE,
    CLEANED_UP,
    /** A later run removed it, or a scan no longer found it. */
    GONE,
    /** A person has said how it was dealt with. */
    SETTLED,
    UNKNOWN;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean stands() {
      return switch (this) {
        case STANDS, STANDS_AFTER_FAILURE, FAILED, UNDO_FAILED, NOT_CLEANED_UP -> true;
        case DONE, UNDONE, CLEANED_UP, GONE, SETTLED, UNKNOWN -> false;
      };
    }

    public boolean takenBack() {
      return this == UNDONE || this == CLEANED_UP || this == GONE;
    }
  }

  /** What it is, with the title of its step in place of a path. */
  Text title(List<IncidentRun> runs) {
    return IncidentWords.titles(run, runs).name(what);
  }

  /** The detail, with the title of the clean-up in place of a path. */
  Text detailInWords(List<IncidentRun> runs) {
    return fate == Fate.SETTLED
        ? Text.literal(detail)
        : IncidentWords.titles(run, runs).name(detail);
  }

  /**
   * The name under which a change that was not cleaned up is reported by the closing run, and
   * settled by responders.
   */
  public static String cleanupItem(IncidentRun run, RunChange change) {
    return cleanupItem(run.id(), change.what());
  }

  private static String cleanupItem(String run, String what) {
    return ShortText.of(what + " (" + run + ")", LINE);
  }

  /** Whether this subject of a log entry refers to the change. */
  boolean isNamed(String subject) {
    return subject.equals(what) || subject.equals(cleanupItem(run, what));
  }

  /** All changes of systems in an incident, the oldest first. */
  static List<ReportedChange> of(IncidentView view) {
    return Stream.concat(
            view.runs().stream()
                .flatMap(run ->
                    Bookkeeping.realChanges(run)
                        .filter(change -> !toldByChild(view, run, change))
                        .map(change -> of(view, run, change))),
            onlyInTheLog(view))
        .sorted(Comparator.comparing(ReportedChange::at))
        .toList();
  }

  private static boolean toldByChild(IncidentView view, IncidentRun run, RunChange change) {
    String child = run.id() + ":" + change.path().replace('/', '.');
    return change.undo() != UndoState.DEBT
        && view.runs().stream().anyMatch(it -> it.id().equals(child));
  }

  private static ReportedChange of(IncidentView view, IncidentRun run, RunChange change) {
    Fate fate = fate(view, run, change);
    Optional<IncidentEntry> settled =
        fate.takenBack() && fate != Fate.GONE ? Optional.empty() : settled(view, run, change);
    return new ReportedChange(
        change.at(),
        change.what(),
        run.target(),
        run.id(),
        change.approvedBy(),
        settled.isPresent() ? Fate.SETTLED : fate,
        settled.map(IncidentEntry::by).orElse(""),
        settled.map(IncidentEntry::text).or(() -> change.cleanUp().map(CleanUp::what)).orElse(""));
  }

  /**
   * The log identifies a settled item by its text, which can be the same for two runs of one
   * runbook.
   */
  private static Optional<IncidentEntry> settled(
      IncidentView view, IncidentRun run, RunChange change) {
    boolean loose =
        change.undo() == UndoState.DEBT || !change.certain() || WATCHED.contains(change.action());
    return IncidentReport.entries(view, Kind.SETTLED)
        .filter(it -> !it.at().isBefore(change.at()) && !isOpen(view, run, change))
        .filter(it ->
            it.subject().equals(cleanupItem(run, change))
                || (loose && it.subject().equals(change.what())))
        .reduce((_, last) -> last);
  }

  private static Fate fate(IncidentView view, IncidentRun run, RunChange change) {
    if (change.undo() == UndoState.UNDONE) {
      return Fate.UNDONE;
    }
    if (change.cleanUp().filter(CleanUp::done).isPresent()) {
      return Fate.CLEANED_UP;
    }
    if (change.outcome().equals(ChangeTry.FAILED) && change.undo() != UndoState.RUNNING) {
      return change.undo() == UndoState.DEBT ? Fate.UNDO_FAILED : Fate.FAILED;
    }
    if (!change.certain() || change.undo() == UndoState.RUNNING) {
      return Fate.UNKNOWN;
    }
    if (change.undo() == UndoState.DEBT) {
      return Fate.UNDO_FAILED;
    }
    if (WATCHED.contains(change.action()) && !isOpen(view, run, change)) {
      // A scan replaces the runs' cleanup items with differently worded ones, so they cannot be
      // matched.
      return foundSomething(view) ? Fate.UNKNOWN : Fate.GONE;
    }
    if (change.cleanUp().isPresent()) {
      return Fate.NOT_CLEANED_UP;
    }
    if (run.endedBadly()) {
      return Fate.STANDS_AFTER_FAILURE;
    }
    return run.open() || WATCHED.contains(change.action()) ? Fate.STANDS : Fate.DONE;
  }

  private static boolean isOpen(IncidentView view, IncidentRun run, RunChange change) {
    return view.obstacles().stream()
        .anyMatch(it -> it.run().equals(run.id()) && it.text().equals(change.what()));
  }

  private static boolean foundSomething(IncidentView view) {
    return IncidentReport.entries(view, Kind.FOUND)
        .reduce((_, last) -> last)
        .filter(it -> !it.subject().equals("0"))
        .isPresent();
  }

  /** A very long incident forgets what its early runs did; its log may still have it. */
  private static Stream<ReportedChange> onlyInTheLog(IncidentView view) {
    return IncidentReport.entries(view, Kind.RUN_CHANGED)
        .filter(entry ->
            view.runs().stream()
                .noneMatch(run -> run.id().equals(entry.subject()) && !run.changes().isEmpty()))
        .map(entry ->
            new ReportedChange(
                entry.at(),
                entry.text(),
                IncidentRun.starting(entry.subject(), "", entry.at()).target(),
                entry.subject(),
                List.of(),
                IncidentReport.entries(view, Kind.RUN_UNDONE)
                        .anyMatch(it ->
                            it.subject().equals(entry.subject()) && it.text().equals(entry.text()))
                    ? Fate.UNDONE
                    : Fate.UNKNOWN,
                "",
                ""));
  }
}
