package dev.tasuki.incidents.rule;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;

/**
 * How a law counts a period of days. Weekends and holidays never move its end.
 *
 * @param zone whose calendar counts
 * @param knownIsDayOne whether the day of knowing is day 1; otherwise the next day is
 */
public record CalendarDays(ZoneId zone, boolean knownIsDayOne) {
  /** As the guidelines on Japan's APPI count (general rules, 3-5-3-4). */
  public static final CalendarDays APPI = new CalendarDays(ZoneId.of("Asia/Tokyo"), true);

  public LocalDate lastDay(Instant known, long days) {
    return LocalDate.ofInstant(known, zone).plusDays(knownIsDayOne ? days - 1 : days);
  }

  /** The last second of the last day: midnight would be shown with the date of the next one. */
  public Instant end(Instant known, long days) {
    return lastDay(known, days).plusDays(1).atStartOfDay(zone).toInstant().minusSeconds(1);
  }
}
