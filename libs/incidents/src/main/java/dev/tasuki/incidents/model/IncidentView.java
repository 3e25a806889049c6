package dev.tasuki.incidents.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.rule.NotificationRule;
import dev.tasuki.incidents.rule.SeverityRule;
import dev.tasuki.runs.signed.Person;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The authoritative state of an incident. Texts from users and runs are raw; escape them for
 * display.
 *
 * @param id such as {@code INC-2026-0142}
 * @param opening the original request, with the initial severity
 * @param rule the rule for the current severity
 * @param commander absent only if tasuki.yml has nobody who may command
 * @param deputy empty if there is none
 * @param calls the unacknowledged pages
 * @param channel the Slack channel id; empty until there is one
 * @param links name → address
 * @param fields those of {@link #FIELDS} that are filled in
 * @param obstacles why it cannot be closed now
 * @param revision the number of the last log entry
 * @param log oldest first; entries dropped from a very long log remain in the journal
 * @param unconfirmed whether nobody has acknowledged yet, so the commander is the responder being
 *     paged
 */
public record IncidentView(
    String id,
    IncidentOpening opening,
    String openedBy,
    Instant opened,
    IncidentSeverity severity,
    Instant severitySince,
    SeverityRule rule,
    IncidentPhase phase,
    Instant phaseSince,
    Optional<Said> commander,
    String deputy,
    Optional<Offer> handOver,
    List<OpenCall> calls,
    Optional<Said> news,
    Optional<Instant> newsDue,
    Optional<Instant> outsideNewsDue,
    String channel,
    SortedMap<String, String> links,
    List<IncidentRun> runs,
    SortedMap<String, String> fields,
    List<Prevention> prevention,
    List<NotificationClock> duties,
    List<Obstacle> obstacles,
    Optional<Said> closed,
    Optional<Signature> signature,
    int revision,
    List<IncidentEntry> log,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean unconfirmed) {
  /** The group that is the commander of a run's incident. */
  public static final String COMMANDER = "@commander";

  /**
   * What only responders know of the report; {@code occurred} and {@code contained} are ISO times.
   */
  public static final List<String> FIELDS =
      List.of(
          "occurred", "cause", "scope", "symptom", "contained", "went-well", "went-badly", "luck");

  /** Those without which no report is signed. */
  public static final List<String> NEEDED_FIELDS = List.of("occurred", "cause", "scope");

  private static final int BRIEF_RUNS = 20;

  public IncidentView {
    calls = List.copyOf(calls);
    links = Collections.unmodifiableSortedMap(new TreeMap<>(links));
    runs = List.copyOf(runs);
    fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
    prevention = List.copyOf(prevention);
    duties = List.copyOf(duties);
    obstacles = List.copyOf(obstacles);
    log = List.copyOf(log);
  }

  /** Who said or did something, when, and with which words; these may be empty. */
  public record Said(String by, Instant at, String text) {}

  /**
   * The command, offered and not yet taken.
   *
   * @param to members, and groups with {@code @}
   * @param why {@value #OFFERED} by the commander; or by the incident, since the commander is
   *     {@value #SILENT} or has commanded {@value #TOO_LONG}
   */
  public record Offer(
      List<String> to,
      String why,
      Instant at,
      String situation,
      String hypothesis,
      String next,
      Optional<Instant> nextAt) {
    public static final String OFFERED = "offered";
    public static final String SILENT = "silent";
    public static final String TOO_LONG = "too-long";

    public Offer {
      to = List.copyOf(to);
    }
  }

  /**
   * An unacknowledged page.
   *
   * @param to everybody paged so far
   * @param round how many times it was sent, from 1
   * @param again when it is sent next
   */
  public record OpenCall(String id, List<String> to, Instant since, int round, Instant again) {
    public OpenCall {
      to = List.copyOf(to);
    }
  }

  /** An action item. The ticket is empty until there is one. */
  public record Prevention(
      int number,
      String what,
      String owner,
      Instant due,
      String ticket,
      Instant added,
      Optional<Said> done) {}

  /**
   * A regulatory notification whose clock runs, or ran.
   *
   * @param answered with the proof, or with the reason of the waiver
   */
  public record NotificationClock(
      NotificationRule duty,
      Instant known,
      Instant deadline,
      Optional<Said> answered,
      boolean waived) {}

  /**
   * Why an incident cannot be closed.
   *
   * @param id by which a failed rollback or a cleanup item is settled; of a run or a regulatory
   *     notification its own
   * @param run that it comes from; empty for none
   */
  public record Obstacle(String id, Cause cause, String run, String text) {}

  /** The kinds of obstacles. */
  public enum Cause {
    RUN,
    DEBT,
    LEFTOVER,
    DUTY;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Who signed the report.
   *
   * @param revision the last entry that the person saw
   * @param digest of {@link #asSigned} without its signature, at that time
   * @param layout in which the person read the report, and which it keeps
   */
  public record Signature(
      String by,
      Instant at,
      int revision,
      String digest,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int layout) {
    /**
     * The first page has notes, and a run that has fixed nothing says so. Before it, the layout is
     * 0.
     */
    public static final int LAYOUT = 1;
  }

  public List<String> missingFields() {
    return NEEDED_FIELDS.stream().filter(name -> !fields.containsKey(name)).toList();
  }

  public Instant detected() {
    return opening.detected().orElse(opened);
  }

  public boolean commandedBy(String person) {
    return commander.filter(it -> it.by().equals(person)).isPresent();
  }

  /** Whether the person is one of those who may know of it. */
  public boolean visibleTo(Person person) {
    return opening.restrictedTo().isEmpty() || person.groups().contains(opening.restrictedTo());
  }

  /** What the report is made from: once it is signed, nothing that happened afterwards. */
  public IncidentView asSigned() {
    return signature.map(it -> asAt(it.revision())).orElse(this);
  }

  /**
   * After the report is signed, the only changes are that action items are completed or get
   * tickets.
   */
  private IncidentView asAt(int last) {
    List<Prevention> then =
        prevention.stream()
            .map(it ->
                new Prevention(
                    it.number(),
                    it.what(),
                    it.owner(),
                    it.due(),
                    later(last, IncidentEntry.Kind.TODO_TICKET, it) ? "" : it.ticket(),
                    it.added(),
                    it.done().filter(_ -> !later(last, IncidentEntry.Kind.TODO_DONE, it))))
            .toList();
    return with(
        runs, then, obstacles, last, log.stream().filter(it -> it.number() <= last).toList());
  }

  private boolean later(int last, IncidentEntry.Kind kind, Prevention actionItem) {
    String number = String.valueOf(actionItem.number());
    return log.stream()
        .anyMatch(it -> it.number() > last && it.kind() == kind && it.subject().equals(number));
  }

  /**
   * Returns a copy without these runs and their log entries. Their obstacles to closing remain,
   * redacted.
   */
  public IncidentView without(List<String> hidden) {
    return with(
        runs.stream().filter(run -> !hidden.contains(run.id())).toList(),
        prevention,
        obstacles.stream()
            .map(it -> hidden.contains(it.run()) ? new Obstacle("-", it.cause(), "-", "") : it)
            .toList(),
        revision,
        log.stream().filter(it -> !hidden.contains(it.subject())).toList());
  }

  /** The last thing that customers were told. */
  public Optional<IncidentEntry> lastCustomerUpdate() {
    return log.reversed().stream()
        .filter(entry -> entry.kind() == IncidentEntry.Kind.OUTSIDE_NEWS)
        .findFirst();
  }

  /**
   * For a card: the last entries of the log and the last customer update, and the open and last
   * runs without what they did.
   */
  public IncidentView brief(int entries) {
    List<IncidentEntry> recent = log.subList(Math.max(0, log.size() - entries), log.size());
    Optional<IncidentEntry> older =
        lastCustomerUpdate().filter(entry -> entries > 0 && !recent.contains(entry));
    List<IncidentRun> last = runs.subList(Math.max(0, runs.size() - BRIEF_RUNS), runs.size());
    return with(
        runs.stream()
            .filter(run -> run.open() || last.contains(run))
            .map(IncidentRun::brief)
            .toList(),
        prevention,
        obstacles,
        revision,
        Stream.concat(older.stream(), recent.stream()).toList());
  }

  private IncidentView with(
      List<IncidentRun> runs,
      List<Prevention> prevention,
      List<Obstacle> obstacles,
      int revision,
      List<IncidentEntry> log) {
    return new IncidentView(
        id,
        opening,
        openedBy,
        opened,
        severity,
        severitySince,
        rule,
        phase,
        phaseSince,
        commander,
        deputy,
        handOver,
        calls,
        news,
        newsDue,
        outsideNewsDue,
        channel,
        links,
        runs,
        fields,
        prevention,
        duties,
        obstacles,
        closed,
        signature,
        revision,
        log,
        unconfirmed);
  }
}
