package dev.tasuki.incidents.text;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView.NotificationClock;
import dev.tasuki.incidents.model.IncidentView.Prevention;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.text.IncidentText.Section;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.run.RunStatus;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The pieces that all texts about incidents share, in one language and one time zone. */
public final class Wording {
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm z", Locale.ENGLISH);
  private static final DateTimeFormatter IN_LOG =
      DateTimeFormatter.ofPattern("MM-dd HH:mm:ss z", Locale.ENGLISH);
  private static final DateTimeFormatter SHORT =
      DateTimeFormatter.ofPattern("MM-dd HH:mm", Locale.ENGLISH);

  private final Locale language;
  private final ZoneId zone;
  private final boolean localTimes;
  private final boolean plainStates;

  public Wording(Locale language, ZoneId zone) {
    this(language, zone, true, false);
  }

  /**
   * Leaves times in ISO 8601, for a place that shows them in each reader's own zone.
   *
   * @param zone of days, such as the one on which an action item is due
   */
  public static Wording withInstants(Locale language, ZoneId zone) {
    return new Wording(language, zone, false, false);
  }

  /**
   * Returns a wording that shows every completed run as "done", to reproduce reports that were
   * signed with that wording.
   */
  public Wording withPlainStates() {
    return new Wording(language, zone, localTimes, true);
  }

  private Wording(Locale language, ZoneId zone, boolean localTimes, boolean plainStates) {
    this.localTimes = localTimes;
    this.plainStates = plainStates;
    this.language = language;
    this.zone = zone;
  }

  public Locale language() {
    return language;
  }

  /** The text of a key; texts, times and durations among the arguments are put into words. */
  public String text(String key, Object... arguments) {
    return Text.of(key, Arrays.stream(arguments).map(this::inWords).toArray()).in(language);
  }

  private String inWords(Object argument) {
    return switch (argument) {
      case Text text -> localTimes ? LocalTimes.in(text, language, zone) : text.in(language);
      case Instant at -> time(at, MOMENT);
      case Duration span -> span(span);
      case List<?> list ->
          list.stream()
              .map(this::inWords)
              .collect(Collectors.joining(Text.of("incidents.comma").in(language)));
      default -> argument.toString();
    };
  }

  private String time(Instant at, DateTimeFormatter format) {
    return localTimes
        ? format.format(LocalTimes.at(at, zone))
        : at.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** Month, day and time of day, for a text that names its year and its zone elsewhere. */
  public String shortTime(Instant at) {
    return time(at, SHORT);
  }

  /** The zone's name, and what it is called at that moment. */
  public String zone(Instant at) {
    String id = LocalTimes.at(at, zone).getZone().getId();
    String called =
        DateTimeFormatter.ofPattern("z", Locale.ENGLISH).format(LocalTimes.at(at, zone));
    return id.equals(called) ? id : text("incidents.noted", called, id);
  }

  /** The two largest units, of which the second is left out where it is none. */
  private String span(Duration span) {
    long[] parts = {span.toDays(), span.toHoursPart(), span.toMinutesPart(), span.toSecondsPart()};
    List<String> units = List.of("days", "hours", "minutes", "seconds");
    int first = IntStream.range(0, 3).filter(i -> parts[i] > 0).findFirst().orElse(3);
    return IntStream.range(first, Math.min(first + 2, parts.length))
        .filter(i -> i == first || parts[i] > 0)
        .mapToObj(i -> text("incidents.span." + units.get(i), Math.max(0, parts[i])))
        .collect(Collectors.joining(" "));
  }

  public Section section(String key, Stream<String> lines) {
    return new Section(text(key), lines.toList());
  }

  /** The line of a key, unless its one argument is empty. */
  public Stream<String> ifAny(String key, String argument) {
    return argument.isBlank() ? Stream.empty() : Stream.of(text(key, argument));
  }

  /** These lines, one after the other. */
  @SafeVarargs
  public static Stream<String> all(Stream<String>... parts) {
    List<String> lines = new ArrayList<>();
    for (Stream<String> part : parts) {
      part.forEach(lines::add);
    }
    return lines.stream();
  }

  /** With the word for training before it in a drill. */
  public String headline(boolean drill, String text) {
    return drill ? Text.of("log.training").in(language) + " " + text : text;
  }

  /** With its time before it, and its number behind it. */
  public String entry(IncidentEntry entry, List<IncidentRun> runs) {
    String what =
        endedBy(entry, runs)
            .filter(this::fixedNothing)
            .map(run -> ended(run, run.result().in(language)))
            .orElseGet(() -> IncidentWords.entry(entry, runs, language));
    return text("incidents.entry", time(entry.at(), IN_LOG), local(what), entry.number());
  }

  /**
   * The run whose end this entry records. An id can have run twice, and the incident has the last.
   */
  static Optional<IncidentRun> endedBy(IncidentEntry entry, List<IncidentRun> runs) {
    return runs.stream()
        .filter(run ->
            entry.kind() == IncidentEntry.Kind.RUN_ENDED
                && run.id().equals(entry.subject())
                && run.nowText().english().equals(entry.detail().english()))
        .findFirst();
  }

  String ended(IncidentRun run, String result) {
    return with(text("incidents.run", title(run), "", state(run)), result);
  }

  private boolean fixedNothing(IncidentRun run) {
    return !plainStates && (run.onlyLooked() || run.handedOver());
  }

  /** A runbook's own message may quote times too. */
  String local(String text) {
    return localTimes ? LocalTimes.in(text, zone) : text;
  }

  /** A run by its title and target. */
  public String title(IncidentRun run) {
    return IncidentWords.run(run, language);
  }

  public String state(IncidentRun run) {
    if (run.state().equals(IncidentRun.STARTING) || run.state().equals(IncidentRun.GONE)) {
      return text("incidents.run." + run.state());
    }
    return plainStates
        ? Text.of("view.run." + run.shownState()).in(language)
        : RunStatus.of(run.shownState(), run.mode(), language).words();
  }

  /** With its id last, which commands take. */
  public String run(IncidentRun run) {
    return run(run, inWords(run.result()));
  }

  String run(IncidentRun run, String result) {
    boolean reads = run.mode().equals("diagnose") || run.mode().equals("dry-run");
    String mode = reads ? text("incidents.run.mode." + run.mode()) : "";
    return text(
        "incidents.with-id",
        with(text("incidents.run", title(run), mode, state(run)), local(result)),
        run.id());
  }

  public String notification(NotificationClock clock) {
    String what =
        text(
            "incidents.duty",
            clock.duty().recipient(language),
            clock.duty().name(),
            clock.deadline());
    return clock
        .answered()
        .map(said ->
            text(
                clock.waived()
                    ? "incidents.duty.waived"
                    : said.at().isAfter(clock.deadline())
                        ? "incidents.duty.late"
                        : "incidents.duty.made",
                what,
                said.by(),
                said.at(),
                said.text()))
        .orElseGet(() -> text("incidents.duty.open", what));
  }

  public String actionItem(Prevention actionItem) {
    List<String> notes =
        new ArrayList<>(
            List.of(
                actionItem.owner(),
                text("incidents.todo.due", LocalDate.ofInstant(actionItem.due(), zone))));
    ifAny("incidents.todo.ticket", actionItem.ticket()).forEach(notes::add);
    notes.add(
        actionItem
            .done()
            .map(done -> text("incidents.todo.done", done.at()))
            .orElse(text("incidents.todo.open")));
    return text(
        "incidents.noted", text("incidents.todo", actionItem.number(), actionItem.what()), notes);
  }

  /** The line that names the fields of the report that responders have yet to fill in. */
  public Stream<String> missing(List<String> fields) {
    return fields.isEmpty()
        ? Stream.empty()
        : Stream.of(
            text(
                "incidents.missing",
                fields.stream().map(name -> text("incidents.field." + name)).toList()));
  }

  static String with(String head, String detail) {
    return detail.isEmpty() ? head : head + ": " + detail;
  }
}
