package dev.tasuki.workflows.incident.state;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.incidents.rule.SeverityRule;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What all parts of an incident share: its memory, its time, its log and what users are told. */
final class IncidentContext {
  /** With its runs and notices the memory stays under the 1 MiB that a value may have. */
  private static final int LOG_BYTES = 400_000;

  private static final int ENTRY_BYTES = 110;

  /** Entries at the beginning of the log that are never left out. */
  private static final int BEGINNING = 20;

  /** The maximum number of unsent notices per delivery method, not counting pages. */
  private static final int UNSENT = 30;

  /**
   * The name prefix of the drill controller, which ends the drill's incident but is never its
   * commander.
   */
  private static final String DRILL_CONTROL = "drill:";

  private static final List<Kind> ROUTINE =
      List.of(
          Kind.CALLED_AGAIN,
          Kind.UNDELIVERED,
          Kind.NEWS_OVERDUE,
          Kind.OUTSIDE_NEWS_OVERDUE,
          Kind.RUN_ASKS);

  /** What metrics are made from. */
  private static final List<Kind> MILESTONES =
      List.of(
          Kind.ACKNOWLEDGED,
          Kind.COMMAND_ASSIGNED,
          Kind.COMMAND_TAKEN,
          Kind.SEVERITY,
          Kind.RAISED_BY_TIME,
          Kind.PHASE);

  final String id;
  final IncidentOrigin origin;
  final IncidentMemory memory;
  Instant now;

  /** The layout that a signature given now fixes. */
  int reportLayout = IncidentView.Signature.LAYOUT;

  /** As the command that is being checked says: see {@link IncidentRecord#gone}. */
  List<String> gone = List.of();

  private int logBytes;

  IncidentContext(String id, IncidentOrigin origin, IncidentMemory memory, Instant now) {
    this.id = id;
    this.origin = origin;
    this.memory = memory;
    this.now = now;
    logBytes = memory.log.stream().mapToInt(IncidentContext::bytes).sum();
  }

  boolean postsFacts() {
    return origin.version() >= IncidentOrigin.POSTED_FACTS;
  }

  SeverityRule rule() {
    return origin.rules().of(memory.severity);
  }

  /** The commander's name; none until somebody has answered. */
  List<String> commander() {
    return memory.commander.map(IncidentView.Said::by).stream().toList();
  }

  /** Who commands, confirmed or not. */
  Optional<IncidentView.Said> inCommand() {
    return memory.commander.or(() -> memory.assigned);
  }

  boolean commands(Person person) {
    return commander().contains(person.name());
  }

  boolean commanderIsGone() {
    return commander().stream().anyMatch(gone::contains);
  }

  /** Until somebody has answered, any person may. */
  void requireCommander(Person person, boolean orDeputy) {
    if (origin.opening().drill() && person.name().startsWith(DRILL_CONTROL)) {
      return;
    }
    boolean deputy = orDeputy && memory.deputy.equals(person.name());
    if (!commands(person)
        && !deputy
        && !(commander().isEmpty() && IncidentRecord.isHuman(person))) {
      if (commanderIsGone()) {
        throw refused(Text.of("incident.commander-gone", commander().getFirst()));
      }
      throw refused(
          commander().isEmpty()
              ? Text.of("incident.users-only")
              : Text.of("incident.commander-only", commander().getFirst()));
    }
  }

  static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.INCIDENT_REFUSED, why);
  }

  static boolean isAmong(Person person, List<String> named) {
    return Quorum.inAny(person, named);
  }

  void log(Kind kind, String by, String subject, String text) {
    log(kind, by, subject, text, Text.EMPTY);
  }

  /** A replay signs the log again, so the English must never come from a bundle of this build. */
  void log(Kind kind, String by, String subject, String english, Text text) {
    memory.revision++;
    Text detail = origin.version() >= IncidentOrigin.KEYED_TEXTS ? text : Text.EMPTY;
    IncidentEntry entry =
        new IncidentEntry(memory.revision, now, kind, by, subject, detail.withEnglish(english));
    memory.log.add(entry);
    logBytes += bytes(entry);
    // What was signed stays as it is; only action items add to the log then.
    while (logBytes > LOG_BYTES && memory.signature.isEmpty()) {
      logBytes -= bytes(memory.log.remove(leastNeeded()));
    }
  }

  private int leastNeeded() {
    return IntStream.range(BEGINNING, memory.log.size() - BEGINNING)
        .filter(at -> ROUTINE.contains(memory.log.get(at).kind()))
        .findFirst()
        .orElseGet(() ->
            IntStream.range(BEGINNING, memory.log.size())
                .filter(at -> !MILESTONES.contains(memory.log.get(at).kind()))
                .limit(1)
                .filter(at -> at < memory.log.size() - 1)
                .findFirst()
                .orElse(BEGINNING));
  }

  private static int bytes(IncidentEntry entry) {
    int detail = entry.detail().isUnkeyed() ? 0 : jsonBytes(entry.detail());
    return ENTRY_BYTES + detail + jsonBytes(entry.by() + entry.subject() + entry.text());
  }

  /** At most: what is not ASCII counts as three. */
  static int jsonBytes(Object value) {
    return Json.write(value).chars().map(unit -> unit < 0x80 ? 1 : 3).sum();
  }

  /** Logs it, and says it in the channel. */
  void announce(Kind kind, String by, String subject, String text) {
    log(kind, by, subject, text);
    post(
        IncidentNotice.Kind.LOGGED,
        List.of(),
        PagingMethod.SLACK,
        subject,
        "",
        Optional.of(memory.log.getLast()),
        Optional.empty());
  }

  /** In Slack; by mail where there is no Slack, and also where it is a matter of days. */
  void remind(IncidentNotice.Kind kind, List<String> to, String subject, String text, Instant due) {
    post(kind, to, PagingMethod.SLACK, subject, text, Optional.empty(), Optional.of(due));
    boolean days = kind == IncidentNotice.Kind.DUTY_DUE || kind == IncidentNotice.Kind.TODO_DUE;
    if (days || !origin.announce()) {
      post(kind, to, PagingMethod.MAIL, subject, text, Optional.empty(), Optional.of(due));
    }
  }

  private void post(
      IncidentNotice.Kind kind,
      List<String> to,
      PagingMethod way,
      String subject,
      String text,
      Optional<IncidentEntry> entry,
      Optional<Instant> due) {
    memory.noticesMade++;
    String key = id + ":notice-" + memory.noticesMade + ":" + way.word();
    send(new IncidentNotice(key, kind, to, way, subject, text, entry, due, 0, now));
    List<IncidentNotice> unsent =
        memory.outbox.stream().filter(one -> one.way() == way && one.round() == 0).toList();
    if (unsent.size() > UNSENT) {
      memory.outbox.remove(unsent.getFirst());
    }
  }

  void send(IncidentNotice notice) {
    if (notice.way() == PagingMethod.SLACK ? origin.announce() : !notice.to().isEmpty()) {
      memory.outbox.add(notice);
    }
  }
}
