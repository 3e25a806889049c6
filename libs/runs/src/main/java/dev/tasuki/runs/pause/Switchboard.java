package dev.tasuki.runs.pause;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Everything that is paused, and what was resumed last.
 *
 * @param revision rises with every order that counts
 * @param begun when this record began
 * @param lines by the time of their last pause; of those that are resumed the last {@value
 *     #RESUMED}, so that whoever saw them paused can verify who resumed them
 * @param freezes that were declared and not lifted
 * @param lifts the last order that lifted a freeze, for the last {@value #FREEZES} names
 * @param failover the latest that a worker has noticed
 */
public record Switchboard(
    int revision,
    Instant begun,
    List<PauseEntry> lines,
    List<Signed<FreezeRecord>> freezes,
    List<Signed<FreezeRecord>> lifts,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Failover> failover) {
  /** The author shown for the automatic, unsigned pause that follows a lost board. */
  public static final String LOST_BY = "tasuki";

  /** Why everything is paused then. */
  public static final Text LOST = Text.of("lost.incomplete");

  private static final int RESUMED = 50;
  private static final int PAUSED = 500;
  private static final int FREEZES = 100;

  /** The other side may have counted some more orders, whose revisions must not look newer. */
  private static final int LOST_ORDERS = 100;

  public Switchboard {
    lines = List.copyOf(lines);
    freezes = List.copyOf(freezes);
    lifts = List.copyOf(lifts);
  }

  /** Nothing has ever been paused. */
  public static Switchboard empty(Instant now) {
    return new Switchboard(0, now, List.of(), List.of(), List.of(), Optional.empty());
  }

  /**
   * A replacement for a lost board, with everything paused. Its revision is the number of minutes
   * since the epoch, which exceeds any revision of the lost board as long as that averaged less
   * than one order a minute.
   */
  public static Switchboard afterLoss(Instant now) {
    return new Switchboard(
        Math.toIntExact(now.getEpochSecond() / 60),
        now,
        List.of(new PauseEntry(SwitchScope.EVERYTHING, "", Optional.empty(), List.of())),
        List.of(),
        List.of(),
        Optional.empty());
  }

  /**
   * This board in the place of one that was lost or went back in time.
   *
   * @param beyond the highest revision that is known to have been in force
   * @param incomplete whether pauses or freezes may be missing; then everything is paused
   */
  public Switchboard recovered(int beyond, boolean incomplete, Instant now) {
    Switchboard lost = afterLoss(now);
    int next = Math.max(lost.revision, Math.max(revision, beyond) + 1);
    if (!incomplete) {
      return new Switchboard(next, begun, lines, freezes, lifts, failover);
    }
    List<PauseEntry> all = new ArrayList<>(lines);
    all.removeIf(line -> line.scope() == SwitchScope.EVERYTHING && !line.ofFailover());
    all.addAll(lost.lines);
    return new Switchboard(next, now, all, freezes, lifts, failover);
  }

  /**
   * The board after a worker has reported a failover. A new one pauses everything. A later report
   * of the same one can only say how its fencing stands.
   */
  public Switchboard failedOver(Failover reported, Instant now) {
    if (!isNews(reported)) {
      return this;
    }
    if (failover.filter(known -> known.version() == reported.version()).isPresent()) {
      return new Switchboard(revision + 1, begun, lines, freezes, lifts, Optional.of(reported));
    }
    List<PauseEntry> all = new ArrayList<>(lines);
    all.removeIf(PauseEntry::ofFailover);
    all.addFirst(
        new PauseEntry(SwitchScope.EVERYTHING, reported.name(), Optional.empty(), List.of()));
    int next = Math.max(afterLoss(now).revision, revision) + LOST_ORDERS;
    return new Switchboard(next, begun, all, freezes, lifts, Optional.of(reported));
  }

  /** Whether this report would change the board. */
  public boolean isNews(Failover reported) {
    return failover
        .map(known ->
            known.version() < reported.version()
                || (known.version() == reported.version()
                    && known.fencing() == Failover.Fencing.WAITING
                    && reported.fencing() != Failover.Fencing.WAITING))
        .orElse(true);
  }

  /** The pause after a failover, until a member has confirmed it. */
  public Optional<Pause> unconfirmed() {
    return failover.flatMap(it -> pause(SwitchScope.EVERYTHING, it.name()));
  }

  /** Whether everything is paused since the record before this one was lost. */
  public boolean lost() {
    return lines.stream()
        .anyMatch(line -> line.open() && line.pause().isEmpty() && !line.ofFailover());
  }

  /** What is paused, in the order of {@link #lines}. */
  public List<Pause> paused() {
    return lines.stream().filter(PauseEntry::open).map(this::shown).toList();
  }

  /** What is known of one thing. */
  public Optional<PauseEntry> line(SwitchScope scope, String name) {
    return lines.stream()
        .filter(line -> line.scope() == scope && line.name().equals(name))
        .findFirst();
  }

  /** The same thing, if it is paused. */
  public Optional<Pause> pause(SwitchScope scope, String name) {
    return line(scope, name).filter(PauseEntry::open).map(this::shown);
  }

  private Pause shown(PauseEntry line) {
    if (line.ofFailover() && failover.isPresent()) {
      String advice = failover.get().fencing().advice().english();
      return new Pause(line.scope(), line.name(), LOST_BY, advice, failover.get().at(), List.of());
    }
    return line.pause()
        .map(Signed::body)
        .map(pause ->
            new Pause(
                line.scope(),
                line.name(),
                pause.person().name(),
                pause.reason(),
                pause.at(),
                line.resumers()))
        .orElseGet(() ->
            new Pause(line.scope(), line.name(), LOST_BY, LOST.english(), begun, line.resumers()));
  }

  /**
   * Whether an order counts. A refusal says nothing about pauses of runs, since the board does not
   * know who may view them.
   *
   * @throws RunbookException saying what is wrong with it
   */
  public void check(SwitchRecord order) {
    Optional<PauseEntry> known = line(order.scope(), order.name());
    Optional<PauseEntry> open = known.filter(PauseEntry::open);
    known
        .flatMap(Switchboard::last)
        .filter(last -> !order.at().isAfter(last.at()))
        .ifPresent(last -> {
          throw new RunbookException(
              RunbookError.SWITCH_REFUSED, Text.of("pause.order-too-old", order.at(), last.at()));
        });
    if (order.paused()) {
      checkPause(order, open);
    } else {
      checkResume(order, open);
    }
  }

  private static Optional<SwitchRecord> last(PauseEntry line) {
    return line.resumes().isEmpty()
        ? line.pause().map(Signed::body)
        : Optional.of(line.resumes().getLast().body());
  }

  private void checkPause(SwitchRecord order, Optional<PauseEntry> open) {
    if (order.reason().isBlank()) {
      throw new RunbookException(RunbookError.REASON_MISSING, Text.of("reason.pause"));
    }
    if (open.filter(line -> line.resumes().isEmpty()).isPresent()) {
      throw new RunbookException(
          RunbookError.SWITCH_REFUSED,
          order.scope() == SwitchScope.RUN
              ? Text.of("run.twice")
              : Text.of("pause.already", shown(open.get()).inWords()));
    }
    if (paused().size() >= PAUSED) {
      throw new RunbookException(RunbookError.SWITCH_REFUSED, Text.of("pause.too-many", PAUSED));
    }
  }

  private void checkResume(SwitchRecord order, Optional<PauseEntry> open) {
    if (open.isEmpty()) {
      throw new RunbookException(
          RunbookError.SWITCH_REFUSED,
          switch (order.scope()) {
            case EVERYTHING -> notPaused(order);
            case RUN -> Text.of("not-paused.one-run", order.name());
            case TARGET -> Text.of("not-paused.one-target", order.name());
          });
    }
    if (open.get().resumers().contains(order.person().name())) {
      throw new RunbookException(
          RunbookError.ALREADY_DECIDED,
          Text.of("pause.needs-second-person", order.person().name()));
    }
  }

  private Text notPaused(SwitchRecord order) {
    return unconfirmed()
        .map(open -> Text.of("failover.confirm-instead", open.resume()))
        .orElseGet(
            () -> Text.of(order.name().isEmpty() ? "not-paused.all" : "failover.none-to-confirm"));
  }

  /** The board after an order that {@link #check} let pass. */
  public Switchboard with(Signed<SwitchRecord> order) {
    SwitchRecord body = order.body();
    Optional<PauseEntry> before = line(body.scope(), body.name());
    PauseEntry after =
        before
            .filter(_ -> !body.paused())
            .map(line -> line.resumed(order))
            .orElseGet(() -> PauseEntry.paused(order));
    List<PauseEntry> next = new ArrayList<>(lines);
    before.ifPresent(next::remove);
    next.add(after);
    List<PauseEntry> resumed = next.stream().filter(line -> !line.open()).toList();
    resumed.stream().limit(Math.max(0, resumed.size() - RESUMED)).forEach(next::remove);
    return new Switchboard(revision + 1, begun, next, freezes, lifts, failover);
  }

  /**
   * Whether an order about a freeze counts.
   *
   * @throws RunbookException saying what is wrong with it
   */
  public void check(FreezeRecord order, Instant now) {
    Optional<FreezeRecord> known = freeze(order.name()).map(Signed::body);
    if (!order.declared()) {
      FreezeRecord declared =
          known.orElseThrow(() ->
              new RunbookException(
                  RunbookError.SWITCH_REFUSED, Text.of("freeze.unknown", order.name(), names())));
      if (!order.at().isAfter(declared.at())) {
        throw new RunbookException(RunbookError.SWITCH_REFUSED, Text.of("freeze.older"));
      }
      return;
    }
    if (order.reason().isBlank()) {
      throw new RunbookException(RunbookError.REASON_MISSING, Text.of("reason.freeze"));
    }
    if (order.until().filter(until -> !until.isAfter(now)).isPresent()) {
      throw new RunbookException(
          RunbookError.SWITCH_REFUSED, Text.of("freeze.past", order.until().get()));
    }
    if (known.filter(freeze -> on(freeze, now)).isPresent()) {
      throw new RunbookException(
          RunbookError.SWITCH_REFUSED,
          Text.of("freeze.twice", order.name(), known.get().person().name()));
    }
    if (freezes.size() >= FREEZES) {
      throw new RunbookException(RunbookError.SWITCH_REFUSED, Text.of("freeze.most", FREEZES));
    }
  }

  private Text names() {
    return freezes.isEmpty()
        ? Text.of("value.none")
        : Text.literal(
            String.join(", ", freezes.stream().map(freeze -> freeze.body().name()).toList()));
  }

  /** The declared freeze of this name. */
  public Optional<Signed<FreezeRecord>> freeze(String name) {
    return freezes.stream().filter(freeze -> freeze.body().name().equals(name)).findFirst();
  }

  static boolean on(FreezeRecord freeze, Instant now) {
    return freeze.until().filter(until -> !until.isAfter(now)).isEmpty();
  }

  /** The board after an order that {@link #check(FreezeRecord, Instant)} let pass. */
  public Switchboard withFreeze(Signed<FreezeRecord> order, Instant now) {
    List<Signed<FreezeRecord>> next = new ArrayList<>(freezes);
    next.removeIf(
        freeze -> freeze.body().name().equals(order.body().name()) || !on(freeze.body(), now));
    List<Signed<FreezeRecord>> lifted = new ArrayList<>(lifts);
    if (order.body().declared()) {
      next.add(order);
    } else {
      lifted.removeIf(lift -> lift.body().name().equals(order.body().name()));
      lifted.add(order);
    }
    return new Switchboard(
        revision + 1,
        begun,
        lines,
        next,
        lifted.subList(Math.max(0, lifted.size() - FREEZES), lifted.size()),
        failover);
  }
}
