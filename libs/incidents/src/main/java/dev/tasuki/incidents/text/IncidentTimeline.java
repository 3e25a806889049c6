package dev.tasuki.incidents.text;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.message.Text;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The log of an incident with each thing said once. The log itself stays whole. */
public final class IncidentTimeline {
  private final IncidentView view;
  private final Wording words;
  private final RepeatedSentences sentences = new RepeatedSentences();
  private final List<Line> lines = new ArrayList<>();

  /** The deliveries of the last page, grouped by the responders that they reached. */
  private final Map<String, List<IncidentEntry>> reached = new HashMap<>();

  /**
   * One line. Its text is not escaped, and the times in it are as they were written.
   *
   * @param entry the first of those that it stands for
   */
  public record Line(IncidentEntry entry, String text) {}

  private IncidentTimeline(IncidentView view, Wording words) {
    this.view = view;
    this.words = words;
  }

  /** Oldest first. */
  public static List<Line> of(IncidentView view, Locale language) {
    IncidentTimeline timeline =
        new IncidentTimeline(view, Wording.withInstants(language, ZoneOffset.UTC));
    view.log().forEach(timeline::add);
    return List.copyOf(timeline.lines);
  }

  private void add(IncidentEntry entry) {
    switch (entry.kind()) {
      case CALLED, CALLED_AGAIN -> {
        reached.clear();
        addWhole(entry);
      }
      case REACHED -> addReached(entry);
      case COMMAND_TAKEN -> addCommander(entry);
      case FACT -> addNote(entry);
      case RUN_JOINED -> addJoined(entry);
      case RUN_ENDED -> addEnded(entry);
      default -> addWhole(entry);
    }
  }

  private void addWhole(IncidentEntry entry) {
    lines.add(new Line(entry, IncidentWords.entry(entry, view.runs(), words.language())));
  }

  private void addReached(IncidentEntry entry) {
    List<IncidentEntry> same = reached.computeIfAbsent(entry.text(), _ -> new ArrayList<>());
    same.add(entry);
    if (same.size() == 1) {
      addWhole(entry);
      return;
    }
    IncidentEntry first = same.getFirst();
    String text =
        words.text(
            "incidents.timeline.reached",
            same.stream().map(IncidentEntry::subject).toList(),
            entry.text());
    lines.replaceAll(line -> line.entry().equals(first) ? new Line(first, text) : line);
  }

  private void addCommander(IncidentEntry entry) {
    if (!entry.subject().isEmpty() || !followsAcknowledgement(entry)) {
      addWhole(entry);
      return;
    }
    IncidentEntry acknowledged = lines.removeLast().entry();
    lines.add(
        new Line(
            acknowledged,
            Wording.with(words.text("incidents.timeline.acknowledged", entry.by()), entry.text())));
  }

  private boolean followsAcknowledgement(IncidentEntry entry) {
    if (lines.isEmpty()) {
      return false;
    }
    IncidentEntry last = lines.getLast().entry();
    return last.kind() == Kind.ACKNOWLEDGED
        && last.by().equals(entry.by())
        && last.text().isEmpty();
  }

  /** What a user has written is never shortened. */
  private void addNote(IncidentEntry entry) {
    if (IncidentRecord.runOf(entry.by()).isEmpty()) {
      addWhole(entry);
      return;
    }
    String rest = sentences.without(entry.text());
    if (!rest.isEmpty()) {
      addWhole(
          new IncidentEntry(
              entry.number(),
              entry.at(),
              entry.kind(),
              entry.by(),
              entry.subject(),
              Text.literal(rest)));
    }
  }

  /** An automatic diagnosis that is over needs only the line of its end. */
  private void addJoined(IncidentEntry entry) {
    Optional<IncidentRun> run =
        view.runs().stream().filter(it -> it.id().equals(entry.subject())).findFirst();
    if (run.isEmpty()) {
      addWhole(entry);
    } else if (!isAutomaticAndOver(run.get())
        && !IncidentRecord.runOf(entry.by()).equals(Optional.of(entry.subject()))) {
      lines.add(
          new Line(
              entry,
              words.text(
                  "incidents.timeline.joined",
                  IncidentWords.name(entry.by(), view.runs(), words.language()),
                  words.title(run.get()))));
    }
  }

  private static boolean isAutomaticAndOver(IncidentRun run) {
    return !run.open() && run.unattended().orElse(false);
  }

  private void addEnded(IncidentEntry entry) {
    Optional<IncidentRun> ended = Wording.endedBy(entry, view.runs());
    if (ended.isEmpty()) {
      addWhole(entry);
    } else if (!hasNotedItsResult(ended.get())) {
      IncidentRun run = ended.get();
      String result = run.result().in(words.language());
      boolean finds = run.onlyLooked() || run.handedOver();
      lines.add(
          new Line(entry, words.ended(run, finds ? sentences.shortened(result, words) : result)));
    }
  }

  /** The triage writes what it has found into notes, and ends by summing them up. */
  private boolean hasNotedItsResult(IncidentRun run) {
    String name = IncidentRecord.ofRun(run.id()).name();
    return Bookkeeping.is(run)
        && run.state().equals(RunState.DONE.word())
        && view.log().stream().anyMatch(it -> it.kind() == Kind.FACT && it.by().equals(name));
  }
}
