package dev.tasuki.starter.schedule;

import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.values.error.RunbookException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for what no start reports: skipped times, refusals, and runs that nothing waits for any
 * longer. It also sets the metrics of schedules. For one thread.
 */
@Singleton
public final class ScheduleWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduleWatch.class);
  private static final Duration BETWEEN = Duration.ofSeconds(30);
  private static final Duration FRESH = Duration.ofMinutes(10);

  private final WantedSchedules wanted;
  private final TemporalSchedules temporal;
  private final ScheduleLogs logs;
  private final Clock clock;
  private final MultiGauge failures;
  private final MultiGauge overdue;
  private final Map<String, Seen> seen = new ConcurrentHashMap<>();
  private Instant next = Instant.MIN;

  private record Seen(Instant at, long failures, long overdueSeconds) {}

  ScheduleWatch(
      WantedSchedules wanted,
      TemporalSchedules temporal,
      ScheduleLogs logs,
      Clock clock,
      MeterRegistry meters) {
    this.wanted = wanted;
    this.temporal = temporal;
    this.logs = logs;
    this.clock = clock;
    this.failures =
        MultiGauge.builder("tasuki.schedule.failures")
            .description("Starts that have needed attention since the schedule last recovered.")
            .register(meters);
    this.overdue =
        MultiGauge.builder("tasuki.schedule.overdue.seconds")
            .description("How long ago the first start after the last success was due.")
            .register(meters);
  }

  /** One round, unless the last was a moment ago. */
  public void look() {
    if (clock.instant().isBefore(next)) {
      return;
    }
    wanted.refuseLeftOut(wanted.mayLackAny() ? lastTimesOfLeftOut() : Map.of());
    List<WantedSchedule> all =
        wanted.all().values().stream().filter(WantedSchedule::hasLog).toList();
    seen.keySet().retainAll(all.stream().map(WantedSchedule::id).toList());
    failures.register(rows(all, Seen::failures));
    overdue.register(rows(all, Seen::overdueSeconds));
    all.forEach(this::lookAt);
    next = clock.instant().plus(BETWEEN);
  }

  private Map<String, Schedule> lastTimesOfLeftOut() {
    Map<String, Schedule> times = new TreeMap<>();
    for (String id : temporal.ids().stream().filter(wanted::isLeftOut).toList()) {
      logs.of(id)
          .observed()
          .filter(last -> !last.paused())
          .flatMap(ScheduleObservation::when)
          .ifPresent(when -> times.put(id, when));
    }
    return times;
  }

  private void lookAt(WantedSchedule schedule) {
    try {
      ScheduleLog log = logs.observe(schedule, temporal.describeOrEmpty(schedule.id()));
      Instant now = clock.instant();
      seen.put(
          schedule.id(),
          new Seen(now, log.failures(), log.overdue(schedule.when(), now).toSeconds()));
      log.openRuns().forEach(run -> logs.follow(schedule, run));
    } catch (RunbookException e) {
      LOG.warn("the results of {} are not up to date: {}", schedule.id(), e.getMessage());
    }
  }

  private List<MultiGauge.Row<?>> rows(List<WantedSchedule> all, ToDoubleFunction<Seen> value) {
    return all.stream()
        .<MultiGauge.Row<?>>map(it ->
            MultiGauge.Row.of(
                Tags.of("schedule", it.name(), "runbook", it.runbook(), "target", it.target()),
                () -> fresh(it.id(), value)))
        .toList();
  }

  private double fresh(String id, ToDoubleFunction<Seen> value) {
    Seen last = seen.get(id);
    return last == null || last.at().plus(FRESH).isBefore(clock.instant())
        ? Double.NaN
        : value.applyAsDouble(last);
  }
}
