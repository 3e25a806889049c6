package dev.tasuki.workflows.incident.state;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.protocol.incident.IncidentPosted;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.notice.PageAnswers;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** One incident as a state machine. Whoever drives it says what time it is. */
public final class IncidentMachine {
  /** How long a closed incident can be asked, for metrics and for next year's drill. */
  public static final Duration KEPT = Duration.ofDays(400);

  private static final int CLICKS = 500;
  private static final int JOURNAL_AT_ONCE = 20;

  private final IncidentContext incident;
  private final IncidentMemory memory;
  private final IncidentOrders orders;

  /** Goes on from what an incident remembers; one that remembers nothing is opened. */
  public IncidentMachine(String id, IncidentOrigin origin, IncidentMemory memory, Instant now) {
    this.incident = new IncidentContext(id, origin, memory, now);
    this.memory = memory;
    this.orders = new IncidentOrders(incident, this::view);
    if (memory.revision == 0) {
      open(origin, now);
    }
  }

  private void open(IncidentOrigin origin, Instant now) {
    Person opener = origin.person();
    memory.opened = now;
    memory.severity = origin.opening().severity();
    memory.severitySince = now;
    memory.acuteSince = now;
    memory.phaseSince = now;
    if (incident.postsFacts() && opener.name().equals(IncidentRecord.DRILL_CONTROL)) {
      // Its reason gives the abort word.
      incident.announce(Kind.OPENED, opener.name(), memory.severity.word(), origin.opening().why());
    } else {
      incident.log(Kind.OPENED, opener.name(), memory.severity.word(), origin.opening().why());
    }
    IncidentRecord.runOf(opener.name()).ifPresent(run -> orders.runs.join(opener.name(), run));
    if (IncidentRecord.isHuman(opener)) {
      orders.commanders.command(opener, "");
    }
    orders.calls.opened(opener);
    orders.updates.adjust();
  }

  /** For the replay of a signature that an earlier release took. */
  public void signInLayout(int layout) {
    incident.reportLayout = layout;
  }

  public IncidentMemory memory() {
    return memory;
  }

  /**
   * Changes nothing.
   *
   * @throws RunbookException why the command is refused
   */
  public void check(IncidentRecord order, Instant now) {
    incident.now = now;
    if (!memory.clicks.contains(click(order))) {
      var _ = plan(order);
    }
  }

  private Runnable plan(IncidentRecord order) {
    String only = incident.origin.opening().restrictedTo();
    boolean outsider =
        !only.isEmpty()
            && IncidentRecord.runOf(order.person().name()).isEmpty()
            && !order.person().groups().contains(only);
    if (outsider || !order.incident().equals(incident.id)) {
      throw IncidentIds.unknown(order.incident());
    }
    incident.gone = order.gone();
    return orders.plan(order.person(), order.command());
  }

  /**
   * Carries a command out, once.
   *
   * @throws RunbookException why it is refused; nothing has changed then
   */
  public Answer order(IncidentRecord order, Instant now) {
    incident.now = now;
    if (memory.clicks.contains(click(order))) {
      return new Answer(false, Text.of("incident.already-recorded"));
    }
    boolean commanded = incident.commands(order.person());
    plan(order).run();
    orders.commanders.heard(order.person());
    memory.clicks.add(click(order));
    if (memory.clicks.size() > CLICKS) {
      memory.clicks.removeFirst();
    }
    if (!commanded && incident.commands(order.person())) {
      return new Answer(true, Text.of("incident.now-commander"));
    }
    return new Answer(true, outcome(order.command()));
  }

  private Text outcome(IncidentCommand command) {
    return switch (command) {
      case IncidentCommand.SetSeverity _ -> Text.of("incident.severity-set", memory.severity);
      case IncidentCommand.HandOver _ when memory.offer.isPresent() ->
          Text.of("incident.hand-over-requested");
      case IncidentCommand.StatusUpdate update ->
          update.outside()
              ? Text.of("incident.customer-update-recorded")
              : Text.of("incident.status-update-recorded");
      case IncidentCommand.SetPhase _ -> Text.of("incident.phase-recorded");
      case IncidentCommand.Close _ -> Text.of("incident.now-closed");
      case IncidentCommand.Sign _ -> Text.of("incident.report-signed");
      default -> Text.of("incident.recorded");
    };
  }

  private static String click(IncidentRecord order) {
    return JournalEntry.shortDigest(order.person().name() + "\n" + order.clickId());
  }

  /** Whether reminders still go by a deadline that an earlier version has set too late. */
  public boolean miscountsDays() {
    return orders.notifications.miscounted();
  }

  /** Moves those reminders to the deadline that is shown. */
  public void recountDays() {
    orders.notifications.recount();
  }

  /** When something happens by time next. */
  public Optional<Instant> nextDeadline() {
    return orders.nextDeadline().map(Deadline::at);
  }

  /**
   * Lets happen what is due. What was missed several times, as while no worker ran, happens once.
   */
  public void passTo(Instant now) {
    incident.now = now;
    Optional<Deadline> due = orders.nextDeadline();
    while (due.isPresent() && !due.get().at().isAfter(now)) {
      due.get().happen().run();
      due = orders.nextDeadline();
    }
  }

  /** When it is not needed any more; absent while it is open, or a clock runs. */
  public Optional<Instant> end() {
    return memory
        .closed
        .filter(_ -> nextDeadline().isEmpty())
        .map(closed -> closed.at().plus(KEPT));
  }

  /** What a run says of itself. A signed report takes no more runs. */
  public void heard(IncidentRun run, Instant now) {
    incident.now = now;
    if (memory.signature.isEmpty()) {
      orders.runs.heard(run);
    }
  }

  public List<IncidentRun> openRuns() {
    return memory.runs.stream().filter(IncidentRun::open).toList();
  }

  /** The open runs that say nothing by themselves. */
  public List<String> watched() {
    return List.copyOf(memory.watched);
  }

  /** Applies the result of polling a run. It is ignored if the run has sent an update meanwhile. */
  public void looked(IncidentRun before, Optional<IncidentRun> seen, Instant now) {
    if (memory.runs.contains(before)) {
      heard(seen.orElseGet(() -> before.gone(now)), now);
    }
  }

  /**
   * The next notice to send by this method, pages first. It stays queued until {@link #told} is
   * called.
   */
  public Optional<IncidentNotice> unsent(PagingMethod way) {
    List<IncidentNotice> all = memory.outbox.stream().filter(one -> one.way() == way).toList();
    return all.stream()
        .filter(one -> one.round() > 0 && one.kind() != IncidentNotice.Kind.CALL_OVER)
        .findFirst()
        .or(() -> all.stream().findFirst());
  }

  /**
   * A notice that is to be sent again goes behind the others. What the log says already of the same
   * way and the same users is not logged again.
   */
  public void told(IncidentNotice notice, IncidentTold told, Instant now) {
    incident.now = now;
    if (memory.outbox.remove(notice) && told.again()) {
      memory.outbox.add(notice);
    }
    if (notice.round() > 0 && notice.kind() != IncidentNotice.Kind.CALL_OVER) {
      logOnce(Kind.REACHED, notice.way(), Text.literal(String.join(", ", told.reached())));
      orders.calls.reached(notice, told.reached());
    }
    logOnce(Kind.UNDELIVERED, notice.way(), Text.join("; ", told.missedTexts()));
    told.acknowledgedBy()
        .ifPresent(name -> orders.commanders.acknowledgedByPhone(name, notice.subject()));
  }

  /** The pages whose acknowledgements are polled from the pager. */
  public List<IncidentView.OpenCall> paged() {
    return orders.calls.paged();
  }

  public void answeredInPager(PageAnswers answers, Instant now) {
    incident.now = now;
    for (PageAnswers.Answered one : answers.answered()) {
      if (!orders.commanders.acknowledgedInPager(one.person(), one.call())) {
        String name = one.person().name();
        String signed =
            "%s acknowledged a page that is for others, so the call goes on".formatted(name);
        logOnce(
            Kind.UNDELIVERED,
            PagingMethod.PAGER,
            Text.of("notice.page-for-others", name).withEnglish(signed));
      }
    }
    answers.notCountedTexts().forEach(why -> logOnce(Kind.UNDELIVERED, PagingMethod.PAGER, why));
  }

  private void logOnce(Kind kind, PagingMethod way, Text people) {
    String text = ShortText.of(JournalEntry.line(people.english()), 500);
    boolean known =
        memory.log.stream()
            .anyMatch(it ->
                it.kind() == kind && it.subject().equals(way.word()) && it.text().equals(text));
    if (!text.isEmpty() && !known && memory.closed.isEmpty()) {
      Text cut = people.cut(500);
      // The names of those who were reached need no translation.
      boolean translated = kind != Kind.REACHED && text.equals(cut.english());
      incident.log(kind, "", way.word(), text, translated ? cut : Text.EMPTY);
    }
  }

  public SortedMap<String, String> messages() {
    return new TreeMap<>(memory.messages);
  }

  public void posted(IncidentPosted posted) {
    memory.channel = posted.channel();
    memory.messages = new TreeMap<>(posted.messages());
  }

  /** The next entries that the journal does not have. */
  public List<IncidentEntry> unjournalled() {
    return memory.journalled == memory.revision
        ? List.of()
        : memory.log.stream()
            .filter(it -> it.number() > memory.journalled)
            .limit(JOURNAL_AT_ONCE)
            .toList();
  }

  public void journalled(IncidentEntry last) {
    memory.journalled = last.number();
  }

  public int revision() {
    return memory.revision;
  }

  public IncidentView view() {
    return new IncidentView(
        incident.id,
        incident.origin.opening(),
        incident.origin.person().name(),
        memory.opened,
        memory.severity,
        memory.severitySince,
        incident.rule(),
        memory.phase,
        memory.phaseSince,
        incident.inCommand(),
        memory.deputy,
        orders.commanders.offer(),
        orders.calls.shown(),
        memory.news,
        memory.inside.due,
        memory.outside.due,
        memory.channel,
        memory.links,
        memory.runs,
        memory.fields,
        memory.prevention,
        orders.notifications.shown(),
        orders.obstacles(""),
        memory.closed,
        memory.signature,
        memory.revision,
        memory.log,
        memory.commander.isEmpty() && memory.assigned.isPresent());
  }
}
