package dev.tasuki.starter.oncall;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.OnCallSchedule;
import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.protocol.oncall.ShiftRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.oncall.OnCallBoard;
import dev.tasuki.runs.oncall.Shift;
import dev.tasuki.runs.oncall.ShiftRecord;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.oncall.OnCallFollower;
import dev.tasuki.workflows.oncall.OnCallWorkflow;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Shows who is on call, and lets members take over a shift and give it back. */
@Singleton
public final class OnCallShifts {
  private static final Duration LATEST_BEGINNING = Duration.ofDays(60);

  /**
   * The maximum number of takeovers per member, so that the board stays small and no member can
   * fill it.
   */
  private static final int MOST_ORDERS = 50;

  private final TasukiConfiguration configuration;
  private final OnCallFollower follower;
  private final TemporalRuns temporal;
  private final Signer signer;
  private final Audit audit;
  private final Clock clock;

  OnCallShifts(
      TasukiConfiguration configuration,
      OnCallFollower follower,
      TemporalRuns temporal,
      Signer signer,
      Audit audit,
      Clock clock) {
    this.configuration = configuration;
    this.follower = follower;
    this.temporal = temporal;
    this.signer = signer;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * Every schedule, as this starter has followed it.
   *
   * @throws RunbookException {@code NOT_ALLOWED} for a client of the API
   */
  public List<OnCallView> all(Person person) {
    checkMember(person);
    return configuration.people().duty().values().stream()
        .map(schedule -> OnCallView.of(schedule, clock.instant()))
        .toList();
  }

  /**
   * Takes or gives back.
   *
   * @return the schedule afterwards
   * @throws RunbookException {@code NOT_ALLOWED}, {@code PARAMETER_INVALID}, {@code USAGE_WRONG};
   *     what Temporal's absence gives
   */
  public OnCallView order(Person person, ShiftRequest request) {
    try {
      checkMember(person);
      Decisions.checkClick(request.clickId());
      var _ = schedule(request.schedule());
      OnCallBoard board = board();
      if (!board.has(person.name(), request.clickId())) {
        ShiftRecord order = checked(person, request, board);
        ensureOpen();
        var _ =
            temporal.update(
                OnCallWorkflow.ID, OnCallWorkflow.SHIFT, request.clickId(), signer.sign(order));
        follower.look();
      }
      return OnCallView.of(schedule(request.schedule()), clock.instant());
    } catch (RunbookException e) {
      audit.refused("on-call", person.name(), Bounded.line(request.schedule(), 100), e);
      throw e;
    }
  }

  private ShiftRecord checked(Person person, ShiftRequest request, OnCallBoard board) {
    OnCallSchedule schedule = schedule(request.schedule());
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    boolean takes = takes(request);
    List<Shift> shifts =
        takes
            ? List.of(taken(person, request, schedule, board, now))
            : givenBack(person, schedule, now);
    return new ShiftRecord(
        schedule.name(),
        takes,
        shifts.stream().map(Shift::who).distinct().toList(),
        takes ? shifts.getFirst().from() : now,
        Collections.max(shifts.stream().map(Shift::until).toList()),
        person,
        Decisions.reason(request.reason()),
        request.clickId(),
        now);
  }

  private static boolean takes(ShiftRequest request) {
    boolean timed = request.from().isPresent() || request.until().isPresent();
    boolean takes = request.action().equals(ShiftRequest.TAKE);
    if (!takes && (timed || !request.action().equals(ShiftRequest.GIVE_BACK))) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("on-call.action", Bounded.line(request.action(), 60)));
    }
    return takes;
  }

  private Shift taken(
      Person person,
      ShiftRequest request,
      OnCallSchedule schedule,
      OnCallBoard board,
      Instant now) {
    if (!schedule.mayTake(person.name(), configuration.people().groups())) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("on-call.not-allowed", person.name(), schedule.name()));
    }
    long own =
        board.orders().stream()
            .filter(one -> one.body().person().name().equals(person.name()))
            .filter(one -> one.body().taken() && one.body().until().isAfter(now))
            .count();
    if (own >= MOST_ORDERS) {
      throw invalid(Text.of("on-call.most", person.name(), MOST_ORDERS));
    }
    // Never backdate a takeover: that would make earlier approvals valid.
    Instant from = request.from().filter(now::isBefore).orElse(now);
    if (from.isAfter(now.plus(LATEST_BEGINNING))) {
      throw invalid(Text.of("on-call.far", from, LATEST_BEGINNING.toDays()));
    }
    Instant until = request.until().orElseGet(() -> schedule.endOfShift(from));
    if (!until.isAfter(from) || until.isAfter(from.plus(OnCallSchedule.LONGEST_TAKEOVER))) {
      throw invalid(Text.of("on-call.span", from, until, OnCallSchedule.LONGEST_TAKEOVER.toDays()));
    }
    return new Shift(person.name(), from, until);
  }

  /**
   * The takeovers to end: the member's own, or everyone's if the member is the leader and has none.
   */
  private static List<Shift> givenBack(Person person, OnCallSchedule schedule, Instant now) {
    List<Shift> open =
        schedule.outside().takeovers().stream().filter(one -> one.until().isAfter(now)).toList();
    List<Shift> own = open.stream().filter(one -> one.who().equals(person.name())).toList();
    List<Shift> ended = own.isEmpty() && schedule.leader().equals(person.name()) ? open : own;
    if (ended.isEmpty()) {
      throw invalid(Text.of("on-call.nothing", person.name(), schedule.name()));
    }
    return ended;
  }

  private OnCallSchedule schedule(String name) {
    var schedules = configuration.people().duty();
    OnCallSchedule found = schedules.get(name.replaceFirst("^@duty:", ""));
    if (found == null) {
      Set<String> names = schedules.keySet();
      throw invalid(
          names.isEmpty()
              ? Text.of("on-call.none")
              : Text.of("on-call.unknown", Bounded.line(name, 60), String.join(", ", names)));
    }
    return found;
  }

  private OnCallBoard board() {
    try {
      return follower.refresh();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofWorker(e, OnCallWorkflow.ID, Text.of("on-call.board-unread"));
    }
  }

  private void ensureOpen() {
    try {
      follower.ensureOpen();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, OnCallWorkflow.ID);
    }
  }

  private static void checkMember(Person person) {
    if (Allowances.isClient(person)) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("on-call.client", person.name()));
    }
  }

  private static RunbookException invalid(Text why) {
    return new RunbookException(RunbookError.PARAMETER_INVALID, why);
  }
}
