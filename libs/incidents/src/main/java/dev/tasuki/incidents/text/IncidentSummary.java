package dev.tasuki.incidents.text;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.text.IncidentText.Section;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * For whoever joins late: how it stands, what is known, what was decided and changed, and what
 * waits. Lines from the log end with their number, by which they are found there.
 */
public final class IncidentSummary {
  private static final int LINES = 8;
  private static final Set<Kind> KNOWN = Set.of(Kind.OPENED, Kind.FACT, Kind.AWARE, Kind.ATTACHED);
  private static final Set<Kind> DECIDED =
      Set.of(
          Kind.COMMAND_TAKEN,
          Kind.HAND_OVER_OFFERED,
          Kind.SEVERITY,
          Kind.RAISED_BY_TIME,
          Kind.PHASE,
          Kind.RUN_APPROVED,
          Kind.RUN_DENIED,
          Kind.DUTY_WAIVED,
          Kind.CLOSED);
  private static final Set<Kind> CHANGED =
      Set.of(Kind.RUN_CHANGED, Kind.RUN_UNDONE, Kind.RUN_DEBT, Kind.SETTLED);

  private IncidentSummary() {}

  public static IncidentText of(IncidentView view, Instant now, Locale language, ZoneId zone) {
    return of(view, now, new Wording(language, zone));
  }

  public static IncidentText of(IncidentView view, Instant now, Wording words) {
    IncidentStatus status = new IncidentStatus(view, now, words);
    return new IncidentText(
        status.headline(),
        List.of(
            status.state(),
            status.statusUpdates(),
            status.suspected(),
            words.section(
                "incidents.summary.cause",
                Stream.of("cause", "scope")
                    .flatMap(name ->
                        words.ifAny(
                            "incidents.summary." + name + ".line",
                            view.fields().getOrDefault(name, "")))),
            latest(view, words, "incidents.summary.known", KNOWN),
            latest(view, words, "incidents.summary.decided", DECIDED),
            latest(view, words, "incidents.summary.changed", CHANGED),
            words.section(
                "incidents.summary.running",
                view.runs().stream().filter(IncidentRun::open).map(words::run)),
            status.waiting(),
            status.handOver(),
            words.section(
                "incidents.duties",
                view.duties().stream()
                    .filter(it -> it.answered().isEmpty())
                    .map(words::notification)),
            status.closing()));
  }

  private static Section latest(IncidentView view, Wording words, String key, Set<Kind> kinds) {
    List<IncidentEntry> entries =
        view.log().stream().filter(it -> kinds.contains(it.kind())).toList();
    int earlier = Math.max(0, entries.size() - LINES);
    return words.section(
        key,
        Wording.all(
            earlier > 0
                ? Stream.of(words.text("incidents.summary.earlier", earlier))
                : Stream.empty(),
            entries.stream().skip(earlier).map(it -> words.entry(it, view.runs()))));
  }
}
