package dev.tasuki.starter.health;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.run.listing.Overview;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.run.memo.Waiting;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of runs and locks. They are looked at every 30 s, or less often where that takes long
 * or nobody reads them, and not when somebody reads the metrics: Temporal has the same work however
 * many do. What was seen more than 10 minutes ago is shown as not a number.
 */
public final class OverviewGauges implements AutoCloseable {
  static final Duration FRESH = Duration.ofMinutes(10);
  private static final Duration BETWEEN = Duration.ofSeconds(30);
  private static final Duration LONGEST_BETWEEN = Duration.ofMinutes(5);

  /** The pause between refreshes, as a multiple of the time that the last refresh took. */
  private static final int PART = 20;

  private static final String SAME = " Every starter exports the same: use max, not sum.";
  private static final Logger LOG = LoggerFactory.getLogger(OverviewGauges.class);

  private final Supplier<Overview> source;
  private final InstantSource clock;
  private final Map<Waiting.What, MultiGauge> numbers = new EnumMap<>(Waiting.What.class);
  private final Map<Waiting.What, MultiGauge> ages = new EnumMap<>(Waiting.What.class);
  private final ScheduledExecutorService looks =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-overview").daemon().factory());
  private volatile Optional<Seen> seen = Optional.empty();
  private volatile Instant wantedUntil = Instant.MIN;
  private boolean failing;

  private record Seen(Overview overview, Instant at) {}

  /** Registers the gauges without starting to refresh them. */
  public OverviewGauges(Supplier<Overview> source, InstantSource clock, MeterRegistry meters) {
    this.source = source;
    this.clock = clock;
    for (RunState state : RunState.values()) {
      if (!state.ended()) {
        gauge("tasuki.runs", of -> of.runs().getOrDefault(state, 0L))
            .tags("state", state.word())
            .description("Open runs in each state." + SAME)
            .register(meters);
      }
    }
    open(
        meters,
        Waiting.What.QUESTION,
        "tasuki.questions",
        "Approval requests and forms that the group has to answer");
    open(meters, Waiting.What.HOLD, "tasuki.holds", "Held steps that wait for the group's order");
    open(
        meters,
        Waiting.What.MESSAGE,
        "tasuki.untold.runs",
        "Runs that wait for the group, and whose last message did not reach chat");
    gauge("tasuki.locks", of -> of.locks().held())
        .description("Locks that some run has." + SAME)
        .register(meters);
    gauge("tasuki.locks.waiting", of -> of.locks().waiting())
        .description("Runs that wait for a lock." + SAME)
        .register(meters);
    gauge("tasuki.locks.oldest.seconds", of -> of.locks().since().map(this::age).orElse(0.0))
        .description("How long the lock is held that is held longest; 0 if none is." + SAME)
        .register(meters);
    Gauge.builder(
            "tasuki.overview.timestamp.seconds",
            () -> seen.map(is -> is.at().getEpochSecond()).orElse(0L))
        .description(
            "When this starter last learnt from Temporal how runs and locks stand, as Unix time; 0"
                + " if it never did.")
        .register(meters);
  }

  private Gauge.Builder<Supplier<Number>> gauge(String name, ToDoubleFunction<Overview> value) {
    return Gauge.builder(name, () -> fresh().map(value::applyAsDouble).orElse(Double.NaN));
  }

  private void open(MeterRegistry meters, Waiting.What what, String name, String meaning) {
    numbers.put(what, MultiGauge.builder(name).description(meaning + "." + SAME).register(meters));
    ages.put(
        what,
        MultiGauge.builder(name + ".oldest.seconds")
            .description(meaning + ": age of the oldest." + SAME)
            .register(meters));
  }

  private Optional<Overview> fresh() {
    Instant now = clock.instant();
    wantedUntil = now.plus(FRESH);
    return seen.filter(is -> !now.isAfter(is.at().plus(FRESH))).map(Seen::overview);
  }

  private double age(Instant since) {
    return Math.max(0, Duration.between(since, clock.instant()).toMillis() / 1000.0);
  }

  /** Looks from now on. */
  public void begin() {
    looks.execute(this::lookAndGoOn);
  }

  private void lookAndGoOn() {
    Instant began = clock.instant();
    if (isDue()) {
      look();
    }
    Duration took = failing ? Duration.ZERO : Duration.between(began, clock.instant());
    long pause =
        Math.clamp(
            took.multipliedBy(PART).toMillis(), BETWEEN.toMillis(), LONGEST_BETWEEN.toMillis());
    if (!looks.isShutdown()) {
      var _ = looks.schedule(this::lookAndGoOn, pause, TimeUnit.MILLISECONDS);
    }
  }

  boolean isDue() {
    Instant now = clock.instant();
    return now.isBefore(wantedUntil)
        || seen.filter(is -> now.isBefore(is.at().plus(LONGEST_BETWEEN))).isEmpty();
  }

  void look() {
    try {
      Overview overview = source.get();
      seen = Optional.of(new Seen(overview, clock.instant()));
      numbers.forEach(
          (what, gauge) -> gauge.register(rows(overview, what, Overview.Open::number), true));
      ages.forEach(
          (what, gauge) -> gauge.register(rows(overview, what, one -> age(one.since())), true));
      failing = false;
    } catch (RunbookException e) {
      // Told once; the metrics themselves say since when nothing was seen.
      if (!failing) {
        LOG.warn(
            "{}: how runs and locks stand cannot be seen, so that their metrics grow old: {}",
            e.error().id(),
            e.getMessage());
      }
      failing = true;
    } catch (RuntimeException e) {
      // The schedule would end silently.
      LOG.error("{}: reading the status of runs failed", RunbookError.INTERNAL_ERROR.id(), e);
      failing = true;
    }
  }

  private List<Row<?>> rows(
      Overview overview, Waiting.What what, ToDoubleFunction<Overview.Open> value) {
    return overview.open().stream()
        .filter(one -> one.what() == what)
        .<Row<?>>map(one ->
            Row.of(
                Tags.of("runbook", one.runbook(), "group", one.group()),
                () -> fresh().isEmpty() ? Double.NaN : value.applyAsDouble(one)))
        .toList();
  }

  @Override
  public void close() {
    looks.shutdownNow();
  }
}
