package dev.tasuki.runbook.trigger;

import dev.tasuki.runbook.definition.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When a schedule is due. A time that a change of the clock skips is due at that change, and a time
 * that comes twice is due the first time. A schedule of every hour goes by the time that passes.
 */
public record ScheduleTimes(CronFields cron, ZoneId zone) {
  /** The longest time between two 29 Februaries. */
  private static final int YEARS = 8;

  public static ScheduleTimes of(Schedule schedule) {
    return new ScheduleTimes(CronFields.of(schedule.cron()), ZoneId.of(schedule.zone()));
  }

  /** The last time that is neither after {@code now} nor more than {@code window} before it. */
  public Optional<Instant> due(Instant now, Duration window) {
    Instant earliest = now.minus(window);
    return between(day(earliest), day(now))
        .filter(at -> !at.isAfter(now) && !at.isBefore(earliest))
        .max(Comparator.naturalOrder());
  }

  /** Empty for a day that never comes. */
  public Optional<Instant> next(Instant after) {
    return between(day(after), day(after).plusYears(YEARS)).filter(after::isBefore).findFirst();
  }

  /** The times that a change of the clock touches, in this year and the next. */
  public List<Instant> atChanges(Instant now) {
    ZonedDateTime first = day(now).withDayOfYear(1).atStartOfDay(zone);
    List<Instant> times = new ArrayList<>();
    ZoneOffsetTransition change = zone.getRules().nextTransition(first.toInstant());
    while (change != null && change.getInstant().isBefore(first.plusYears(2).toInstant())) {
      Duration around = change.isGap() ? Duration.ZERO : change.getDuration().abs();
      Instant from = change.getInstant().minus(around);
      Instant to = change.getInstant().plus(around);
      between(day(from), day(to))
          .filter(at -> !at.isBefore(from) && !at.isAfter(to))
          .distinct()
          .forEach(times::add);
      change = zone.getRules().nextTransition(change.getInstant());
    }
    return times;
  }

  private LocalDate day(Instant at) {
    return LocalDate.ofInstant(at, zone);
  }

  /** From the day before on: a skipped time may be due on the next day. */
  private Stream<Instant> between(LocalDate first, LocalDate last) {
    return first
        .minusDays(1)
        .datesUntil(last.plusDays(1))
        .flatMap(day -> cron.on(day).flatMap(this::instants).sorted());
  }

  private Stream<Instant> instants(LocalDateTime time) {
    ZoneOffsetTransition change = zone.getRules().getTransition(time);
    if (change == null || cron.hours().size() == 24) {
      return zone.getRules().getValidOffsets(time).stream().map(time::toInstant);
    }
    return Stream.of(
        change.isGap() ? change.getInstant() : time.toInstant(change.getOffsetBefore()));
  }
}
