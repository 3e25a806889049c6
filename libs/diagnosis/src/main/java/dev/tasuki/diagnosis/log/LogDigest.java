package dev.tasuki.diagnosis.log;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.values.message.ShortText;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a log line by line, and keeps its errors grouped by template, its failed requests, and its
 * first and last lines. Its memory does not grow with the log. Not thread-safe.
 */
public final class LogDigest {
  /** Longer than anything that is shown, so that a secret is masked before it is cut. */
  static final int LONGEST_PART = 4_000;

  private static final int SHOWN = 600;
  private static final int TEMPLATES = 300;
  private static final int ERRORS = 20;
  private static final int REMARKS = 20;
  private static final int LAST_ENTRIES = 3;
  private static final Pattern LINE_OF_A_KEY =
      Pattern.compile("(?:.*\\s)?[A-Za-z0-9+/=]+|(?:Proc-Type|DEK-Info):.*");
  private static final Pattern LINE_BREAK = Pattern.compile("\\s*\\R\\s*");
  private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");

  private static final class Group {
    final Occurrences times = new Occurrences();
    final OwnTimes ownTimes = new OwnTimes();
    LogEntry latest;

    Group(LogEntry first) {
      latest = first;
    }

    LogEvent event(Instant watched) {
      Optional<Instant> surge = times.surge(watched);
      Instant since = surge.orElse(times.first());
      return LogDigest.event(latest, latest.level(), since, times.since(since), surge.isPresent())
          .with(ownTimes);
    }
  }

  private final ErrorTable table;
  private final RequestCounts requests = new RequestCounts();
  private final RecentlyUsed<String, Boolean> isError = new RecentlyUsed<>(TEMPLATES);
  private final RecentlyUsed<String, Group> errors = new RecentlyUsed<>(TEMPLATES);
  private final RecentlyUsed<String, Group> remarks = new RecentlyUsed<>(TEMPLATES);
  private final SlowWork slow = new SlowWork();
  private final LastLines lastLines = new LastLines();
  private final Deque<LogEntry> last = new ArrayDeque<>();
  private Optional<LogEntry> first = Optional.empty();
  private Optional<LogEntry> open = Optional.empty();
  private Optional<ParsedLine> lastRequest = Optional.empty();
  private String messageOfSuccess = "";
  private boolean inPrivateKey;

  public LogDigest(ErrorTable table) {
    this.table = table;
  }

  /** The events of a log that a snapshot holds, which may still be plain lines. */
  public static List<LogEvent> ofStored(List<LogEvent> stored) {
    if (stored.stream().allMatch(event -> event.count() > 0)) {
      return List.copyOf(stored);
    }
    LogDigest digest = new LogDigest(ErrorTable.shipped());
    stored.forEach(line -> digest.add(new LogLine(line.at(), line.text())));
    return digest.eventsOfAllRoles();
  }

  public void add(LogLine written) {
    String text =
        written.text().indexOf('\u001b') < 0
            ? written.text()
            : COLOUR.matcher(written.text()).replaceAll("");
    if (text.isBlank() || isOfAPrivateKey(text)) {
      return;
    }
    ParsedLine parsed = ParsedLine.of(text);
    slow.add(written.at(), parsed);
    if (parsed.access().isPresent()) {
      addRequest(written, parsed, parsed.access().get());
      return;
    }
    lastLines.add(written.at(), parsed);
    if (open.isEmpty() || !open.get().take(new LogLine(written.at(), text), parsed)) {
      open.ifPresent(this::count);
      open = Optional.of(begin(written, parsed));
    }
  }

  /**
   * Another thread may log a request in the middle of a stack trace, so a request line does not end
   * the trace.
   */
  private void addRequest(LogLine written, ParsedLine parsed, AccessLine request) {
    if (lastRequest.filter(earlier -> isErrorOf(earlier, parsed)).isEmpty()) {
      requests.add(written.at(), request, parsed.message());
    }
    lastRequest = Optional.of(parsed);
    if (request.status() < 400) {
      messageOfSuccess = parsed.message();
    }
    LogEntry entry = begin(written, parsed);
    boolean saysWhy = !parsed.message().equals(messageOfSuccess) || !parsed.trace().isEmpty();
    if (request.status() >= 500 && parsed.level() != LogLevel.INFO && saysWhy) {
      count(entry);
    }
  }

  /** Caddy logs a failed request twice: with its error, and in the access log. */
  private static boolean isErrorOf(ParsedLine earlier, ParsedLine request) {
    return earlier.level() == LogLevel.ERROR
        && request.level() == LogLevel.INFO
        && earlier.access().equals(request.access());
  }

  private LogEntry begin(LogLine written, ParsedLine parsed) {
    LogEntry entry = new LogEntry(written, parsed);
    if (first.isEmpty()) {
      first = Optional.of(entry);
    }
    Outages.append(last, entry, LAST_ENTRIES);
    return entry;
  }

  /** Tracks a private key across lines, because masking cannot recognize its individual lines. */
  private boolean isOfAPrivateKey(String text) {
    if (text.contains("PRIVATE KEY")) {
      inPrivateKey = text.contains("-----BEGIN") && !text.contains("-----END");
      return false;
    }
    inPrivateKey = inPrivateKey && LINE_OF_A_KEY.matcher(text.strip()).matches();
    return inPrivateKey;
  }

  private void count(LogEntry entry) {
    String context = entry.context();
    String template = entry.level() + LogTemplate.of(entry.text()) + LogTemplate.of(context);
    boolean error = isError.get(template, () -> isError(entry));
    Group group = (error ? errors : remarks).get(template, () -> new Group(entry));
    group.times.add(entry.at());
    group.latest = entry;
    if (error) {
      group.ownTimes.add(entry.written());
    }
  }

  private boolean isError(LogEntry entry) {
    return ErrorKind.of(entry.level(), whole(entry), table.find(whole(entry))).isPresent();
  }

  private static String whole(LogEntry entry) {
    return ShortText.of(entry.text(), SHOWN) + " " + ShortText.of(entry.context(), SHOWN);
  }

  /** Ends the log, and returns all that a snapshot keeps of it. */
  public List<LogEvent> eventsOfAllRoles() {
    List<LogEvent> summary = events();
    return first.map(LogEntry::at).stream()
        .flatMap(watched ->
            Stream.of(
                summary.stream(),
                remarks(watched),
                lastLines.events(),
                slow.events(),
                requests.details(watched)))
        .flatMap(some -> some)
        .toList();
  }

  /** Prefers those that are repeated, then those above the level INFO, then the latest. */
  private Stream<LogEvent> remarks(Instant watched) {
    return List.copyOf(remarks.all().values()).reversed().stream()
        .sorted(
            Comparator.comparing((Group group) -> group.times.total() < Outages.TELLING)
                .thenComparing(group -> group.latest.level() == LogLevel.INFO))
        .limit(REMARKS)
        .map(group -> group.event(watched).as(LogEvent.Role.REMARK))
        .sorted(Comparator.comparing(LogEvent::at));
  }

  /** Ends the log, and returns its summary. The event that was seen last comes last. */
  public List<LogEvent> events() {
    open.ifPresent(this::count);
    open = Optional.empty();
    if (first.isEmpty()) {
      return List.of();
    }
    Instant watched = first.get().at();
    List<Group> kept = mostTelling();
    List<LogEvent> events = new ArrayList<>(requests.events(watched));
    Map<LogEntry, LogEvent> ofEntries = new LinkedHashMap<>();
    ofEntries.put(first.get(), isError(first.get()) ? LogEvent.mark(watched) : single(first.get()));
    for (Group group : kept) {
      ofEntries.put(group.latest, group.event(watched));
    }
    for (LogEntry entry : last) {
      LogEvent event = ofEntries.remove(entry);
      if (event != null || !isError(entry)) {
        ofEntries.put(entry, event == null ? single(entry) : event);
      }
    }
    events.addAll(ofEntries.values());
    events.sort(Comparator.comparing(LogEvent::at));
    return List.copyOf(events);
  }

  /**
   * In the order in which they were last seen. The first new one, and those that name a cause, are
   * the last to be left out.
   */
  private List<Group> mostTelling() {
    List<Group> all = new ArrayList<>(errors.all().values());
    if (all.size() > ERRORS) {
      List<Group> namingACause = all.stream().filter(this::namesACause).toList();
      Optional<Group> firstNew =
          all.stream()
              .filter(group -> group.times.surge(first.orElseThrow().at()).isPresent())
              .min(Comparator.comparing(group -> group.times.first()));
      all.retainAll(
          all.reversed().stream()
              .sorted(
                  Comparator.comparing((Group group) -> !firstNew.equals(Optional.of(group)))
                      .thenComparing(
                          group -> group.times.total() < 3 && !last.contains(group.latest))
                      .thenComparing(group -> !namingACause.contains(group)))
              .limit(ERRORS)
              .toList());
    }
    return all;
  }

  private boolean namesACause(Group group) {
    return table.find(whole(group.latest)).filter(KnownError::namesACause).isPresent();
  }

  /** A line that is only there to show where the log begins or ends. */
  private static LogEvent single(LogEntry entry) {
    return event(entry, LogLevel.INFO, entry.at(), 1, false);
  }

  private static LogEvent event(
      LogEntry entry, LogLevel level, Instant since, long count, boolean surged) {
    return new LogEvent(
        entry.at(),
        shown(entry.text()),
        shown(entry.context()),
        level,
        since,
        count,
        surged,
        Optional.empty());
  }

  /** Masked, on one line and bounded. */
  static String shown(String text) {
    int read = Math.max(0, TellingPart.failureIn(text)) + LONGEST_PART;
    String masked =
        LINE_BREAK.matcher(Masks.overLog(ShortText.of(text, read))).replaceAll(" ").strip();
    if (text.length() > read) {
      // The cut may have left the beginning of a secret unmasked.
      masked = ShortText.of(masked, Math.max(SHOWN, masked.length() - LONGEST_PART + SHOWN));
    }
    return TellingPart.of(masked, SHOWN);
  }
}
