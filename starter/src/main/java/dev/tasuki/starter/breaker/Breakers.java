package dev.tasuki.starter.breaker;

import com.google.common.base.Suppliers;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.breaker.AdmittedStart;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.breaker.StormAsk;
import dev.tasuki.runs.breaker.StormAsks;
import dev.tasuki.runs.breaker.StormBoard;
import dev.tasuki.runs.breaker.StormLimits;
import dev.tasuki.runs.breaker.StormRulings;
import dev.tasuki.runs.breaker.Storms;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.BreakerRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.run.AlertStart;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.RunCauses;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Circuit breakers on runs started by alerts. All starters share their state, and users can list
 * and close them.
 */
public final class Breakers {
  /**
   * The maximum number of starts in one request, which keeps it below 64 KiB even with the longest
   * names.
   */
  private static final int AT_ONCE = 20;

  /** The timeout is short, because alert senders do not wait long and then retry. */
  private static final Duration PATIENCE = Duration.ofSeconds(8);

  /** How long an open breaker is cached, so that an alert storm is answered from memory. */
  private static final long FRESH_NANOS = Duration.ofSeconds(2).toNanos();

  private final TemporalBreakers temporal;
  private final RunCauses causes;
  private final ConfiguredTargets targets;
  private final Storms storms;
  private final boolean announce;
  private final Signer signer;
  private final Allowances allowances;
  private final Audit audit;
  private final Clock clock;
  private final LongSupplier nanos;

  private final Map<String, Seen> open = new ConcurrentHashMap<>();

  /**
   * @param admitted runs that were let through before it opened, begun or not
   */
  private record Seen(Breaker breaker, Set<String> admitted, long nanos) {}

  /**
   * Creates the breakers.
   *
   * @param announce whether to notify users in chat
   * @param nanos a monotonic clock
   */
  public Breakers(
      TemporalBreakers temporal,
      TemporalRuns runs,
      ConfiguredTargets targets,
      Storms storms,
      boolean announce,
      Signer signer,
      Allowances allowances,
      Audit audit,
      Clock clock,
      LongSupplier nanos) {
    this.temporal = temporal;
    this.causes = new RunCauses(runs, nanos);
    this.targets = targets;
    this.storms = storms;
    this.announce = announce;
    this.signer = signer;
    this.allowances = allowances;
    this.audit = audit;
    this.clock = clock;
    this.nanos = nanos;
  }

  /**
   * What holds back which of these starts, by the id that the run would have. What is not held back
   * counts as started from now on, and a repeat of it is not held back either. All are of this
   * target, for which one thread asks at a time.
   *
   * @throws RunbookException {@code NO_WORKER}, {@code TEMPORAL_UNREACHABLE}; some may count then
   */
  public SortedMap<String, Breaker> holding(String target, List<AlertStart> starts) {
    SortedMap<String, Breaker> holding = new TreeMap<>();
    List<AlertStart> unknown = new ArrayList<>();
    Supplier<StormBoard> before = Suppliers.memoize(() -> temporal.board(target));
    var causesOf = Suppliers.memoize(() -> causes.on(before.get()));
    for (Iterator<AlertStart> all = starts.iterator(); all.hasNext(); ) {
      AlertStart start = all.next();
      seen(target, start)
          .ifPresentOrElse(
              breaker -> holding.put(start.start().id(), breaker), () -> unknown.add(start));
      if (unknown.size() == AT_ONCE || (!all.hasNext() && !unknown.isEmpty())) {
        holding.putAll(temporal.within(PATIENCE, () -> ask(before.get(), causesOf.get(), unknown)));
        unknown.clear();
      }
    }
    return holding;
  }

  private SortedMap<String, Breaker> ask(
      StormBoard board,
      BiFunction<Instant, Duration, List<String>> causesOf,
      List<AlertStart> starts) {
    List<StormAsk> asks = new ArrayList<>();

    for (AlertStart start : starts) {
      StormLimits limits = storms.of(start.runbook());
      // To find causes, workers are asked about runs. An open breaker needs none.
      boolean held =
          start.share().reserve(limits) == 0
              && board
                  .breaker(start.runbook())
                  .filter(breaker -> breaker.open(clock.instant().plus(PATIENCE)))
                  .isPresent();
      asks.add(
          start.ask(held ? List.of() : causesOf.apply(start.since(), limits.settle()), limits));
    }
    StormRulings rulings = temporal.ask(new StormAsks(board.target(), asks, announce));
    SortedMap<String, Breaker> holding = new TreeMap<>();
    for (StormAsk ask : asks) {
      rulings.holding(ask).ifPresent(breaker -> holding.put(ask.run(), breaker));
    }
    remember(board.target(), asks, rulings);
    return holding;
  }

  private void remember(String target, List<StormAsk> asks, StormRulings rulings) {
    if (rulings.breakers().isEmpty()) {
      return;
    }
    long asked = nanos.getAsLong();
    Set<String> admitted =
        temporal.board(target).starts().stream()
            .map(AdmittedStart::run)
            .collect(Collectors.toUnmodifiableSet());
    for (StormAsk ask : asks) {
      rulings
          .holding(ask)
          .ifPresent(breaker -> open.put(key(target, ask), new Seen(breaker, admitted, asked)));
    }
  }

  /**
   * The cached open breaker. An admitted run still passes, because a starter may have stopped
   * between admitting and starting it.
   */
  private Optional<Breaker> seen(String target, AlertStart start) {
    StormAsk ask = start.ask(List.of(), storms.of(start.runbook()));
    return Optional.ofNullable(open.get(key(target, ask)))
        .filter(seen -> nanos.getAsLong() - seen.nanos() < FRESH_NANOS)
        .filter(seen -> !seen.admitted().contains(start.start().id()))
        .map(Seen::breaker);
  }

  /**
   * The cache key includes the limits, because a breaker that blocks one alert may admit another
   * with a higher limit.
   */
  private static String key(String target, StormAsk ask) {
    return key(target, ask.runbook()) + ask.limits().runsPerHour() + "+" + ask.reserve();
  }

  private static String key(String target, String runbook) {
    return target + ":" + runbook + ":";
  }

  /**
   * Those that are open, by target and runbook.
   *
   * @throws RunbookException {@code NO_WORKER}, {@code TEMPORAL_UNREACHABLE}
   */
  public List<Breaker> list() {
    return temporal.targets().stream()
        .flatMap(target -> temporal.board(target).at(clock.instant()).breakers().stream())
        .toList();
  }

  /**
   * Lets alerts start a runbook again, counted anew.
   *
   * @throws RunbookException {@code SWITCH_REFUSED} where none is open, {@code REASON_MISSING},
   *     {@code NOT_ALLOWED}, {@code NO_WORKER}
   */
  public Answer close(Person person, CloseRequest request) {
    String what = Bounded.line(request.runbook() + " on " + request.target(), 200);
    try {
      Decisions.checkClick(request.clickId());
      // If the target is no longer configured, authorize against the strictest environment.
      Target target = targets.named(request.target()).orElseGet(Target::none);
      allowances.check(person, Verb.EXECUTE, request.runbook(), target);
      String reason = Decisions.reason(request.reason());
      StormBoard board = temporal.board(request.target());
      BreakerRecord order =
          new BreakerRecord(
              request.target(),
              request.runbook(),
              // None is open: the workflow says so, or what it said to this click before.
              board.breaker(request.runbook()).map(Breaker::opened).orElseGet(clock::instant),
              person,
              reason,
              request.clickId(),
              clock.instant().truncatedTo(ChronoUnit.MILLIS));
      Answer answer = temporal.close(signer.sign(order));
      open.keySet().removeIf(key -> key.startsWith(key(request.target(), request.runbook())));
      return answer;
    } catch (RunbookException e) {
      RunbookException told = e.error() == RunbookError.RUN_UNKNOWN ? none(what) : e;
      audit.refused("breaker", person.name(), what, told);
      throw told;
    }
  }

  private static RunbookException none(String what) {
    return new RunbookException(RunbookError.SWITCH_REFUSED, Text.of("breaker.none-open", what));
  }
}
