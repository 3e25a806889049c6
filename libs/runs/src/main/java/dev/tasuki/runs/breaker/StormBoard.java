package dev.tasuki.runs.breaker;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.tasuki.runs.breaker.Breaker.Kind;
import dev.tasuki.runs.signed.BreakerRecord;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The runs that alerts recently started on one target, and its open breakers.
 *
 * @param starts oldest first: all of the last hour, and each runbook's latest {@value #REMEMBERED}
 *     of the last day
 * @param breakers the open breakers, at most one for each runbook
 */
public record StormBoard(String target, List<AdmittedStart> starts, List<Breaker> breakers) {
  /** So many runs are named by a breaker. */
  static final int SHOWN = 10;

  private static final int REMEMBERED = 5;

  /**
   * The maximum number of starts to remember. This many within an hour are a storm, whatever their
   * runbooks.
   */
  static final int MOST = 300;

  private static final int LONGEST_CHAIN = 10;
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  public StormBoard {
    starts = List.copyOf(starts);
    breakers = List.copyOf(breakers);
  }

  /** Nothing has been started there. */
  public static StormBoard empty(String target) {
    return new StormBoard(target, List.of(), List.of());
  }

  /**
   * What becomes of an alert.
   *
   * @param tell the breaker that users are to be told of now
   */
  public record Ruled(StormBoard board, boolean admitted, Optional<Breaker> tell) {}

  /** The board as it stands at a time: without what is over. */
  public StormBoard at(Instant now) {
    return new StormBoard(
        target,
        starts.stream().filter(start -> remembered(start, now)).toList(),
        breakers.stream().filter(breaker -> breaker.open(now)).toList());
  }

  private boolean remembered(AdmittedStart start, Instant now) {
    if (start.at().plus(HOUR).isAfter(now)) {
      return true;
    }
    long later =
        starts.stream()
            .filter(other -> other.runbook().equals(start.runbook()))
            .filter(other -> other.at().isAfter(start.at()))
            .count();
    return later < REMEMBERED && start.at().plus(DAY).isAfter(now);
  }

  /** Whether there is nothing to remember. */
  @JsonIgnore
  public boolean isEmpty() {
    return starts.isEmpty() && breakers.isEmpty();
  }

  /**
   * The next time at which {@link #at} drops an expired breaker or the last start; absent for an
   * empty board.
   */
  public Optional<Instant> next() {
    return Stream.concat(
            breakers.stream().flatMap(breaker -> breaker.until().stream()),
            starts.stream().skip(Math.max(0, starts.size() - 1)).map(last -> last.at().plus(DAY)))
        .min(Instant::compareTo);
  }

  /** The breaker of a runbook, if it is open. */
  public Optional<Breaker> breaker(String runbook) {
    return breakers.stream().filter(breaker -> breaker.is(runbook)).findFirst();
  }

  /**
   * Rules on an alert; the same run asked for again is ruled the same way while it is remembered.
   */
  public Ruled rule(StormAsk ask, Instant now) {
    StormBoard board = at(now);
    if (board.starts.stream().anyMatch(start -> start.run().equals(ask.run()))) {
      return new Ruled(board, true, Optional.empty());
    }
    Optional<Breaker> open = board.breaker(ask.runbook());
    List<String> recent = board.lastHour(ask.runbook(), now);
    boolean room = recent.size() < ask.limits().runsPerHour() + ask.reserve() && !board.full(now);
    if (open.isPresent() && !(room && ask.reserve() > 0 && open.get().kind() == Kind.STORM)) {
      Breaker next = open.get().after(ask, now);
      return new Ruled(
          board.with(next), false, Optional.of(next).filter(_ -> open.get().dueAt(now)));
    }
    SortedMap<String, Integer> chain = board.chain(ask);
    int inARow = ask.links().stream().mapToInt(link -> chain.getOrDefault(link, 0)).max().orElse(0);
    if (inARow >= ask.limits().loopAfter()) {
      return board.opened(ask, Kind.LOOP, inARow, ask.causes(), now);
    }
    if (board.full(now)) {
      return board.opened(
          ask, Kind.STORM, MOST, board.starts.stream().map(AdmittedStart::run).toList(), now);
    }
    if (!room) {
      return board.opened(ask, Kind.STORM, recent.size(), recent, now);
    }
    ask.links().forEach(link -> chain.put(link, inARow + 1));
    List<AdmittedStart> more = new ArrayList<>(board.starts);
    more.subList(0, Math.max(0, more.size() - MOST + 1)).clear();
    more.add(new AdmittedStart(ask.runbook(), ask.run(), ask.changing(), now, chain));
    return new Ruled(new StormBoard(target, more, board.breakers), true, Optional.empty());
  }

  private boolean full(Instant now) {
    return starts.size() >= MOST && starts.getFirst().at().plus(HOUR).isAfter(now);
  }

  private List<String> lastHour(String runbook, Instant now) {
    return starts.stream()
        .filter(start -> start.runbook().equals(runbook) && start.at().plus(HOUR).isAfter(now))
        .map(AdmittedStart::run)
        .toList();
  }

  /**
   * Merges the chains of the runs that may have caused the alert, keeping the longest for each key.
   */
  private SortedMap<String, Integer> chain(StormAsk ask) {
    SortedMap<String, Integer> chain = new TreeMap<>();
    starts.stream()
        .filter(start -> ask.causes().contains(start.run()))
        .forEach(start -> start.chain().forEach((key, n) -> chain.merge(key, n, Math::max)));
    List<String> own = ask.links();
    List<String> others = chain.keySet().stream().filter(key -> !own.contains(key)).toList();
    int most = Math.max(0, LONGEST_CHAIN - own.size());
    chain.keySet().removeAll(others.subList(0, Math.max(0, others.size() - most)));
    return chain;
  }

  private Ruled opened(StormAsk ask, Kind kind, int count, List<String> runs, Instant now) {
    Duration cooldown = ask.limits().cooldown();
    Breaker breaker =
        new Breaker(
            target,
            ask.runbook(),
            kind,
            now,
            kind == Kind.STORM ? Optional.of(now.plus(cooldown)) : Optional.empty(),
            count,
            runs.subList(Math.max(0, runs.size() - SHOWN), runs.size()),
            ask.alert(),
            ask.command(),
            1,
            now,
            cooldown);
    return new Ruled(with(breaker), false, Optional.of(breaker));
  }

  private StormBoard with(Breaker breaker) {
    List<Breaker> next = new ArrayList<>(breakers);
    next.removeIf(other -> other.is(breaker.runbook()));
    next.add(breaker);
    return new StormBoard(target, starts, next);
  }

  /**
   * Whether an order to close a breaker counts.
   *
   * @throws RunbookException saying what is wrong with it
   */
  public void check(BreakerRecord order, Instant now) {
    Breaker open =
        at(now)
            .breaker(order.runbook())
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.SWITCH_REFUSED,
                    Text.of("breaker.not-open-on-target", order.runbook(), target)));
    if (!order.target().equals(target)) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("breaker.other-target", order.target(), target));
    }
    if (order.reason().isBlank()) {
      throw new RunbookException(RunbookError.REASON_MISSING, Text.of("reason.breaker"));
    }
    if (!order.opened().equals(open.opened())) {
      throw new RunbookException(
          RunbookError.SWITCH_REFUSED, Text.of("breaker.reopened", order.opened(), open.opened()));
    }
  }

  /** The board without a runbook's breaker and without what led to it: it is counted anew. */
  public StormBoard closed(String runbook) {
    return new StormBoard(
        target,
        starts.stream()
            .filter(start -> !start.runbook().equals(runbook))
            .map(start -> start.without(runbook))
            .toList(),
        breakers.stream().filter(breaker -> !breaker.is(runbook)).toList());
  }
}
