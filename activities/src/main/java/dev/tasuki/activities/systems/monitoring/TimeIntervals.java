package dev.tasuki.activities.systems.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneRulesProvider;
import java.util.List;
import java.util.function.ToIntFunction;

/** The entries of one named time interval, as Alertmanager publishes them: months are numbers. */
record TimeIntervals(JsonNode entries) {
  private static final List<String> WEEKDAYS =
      List.of("sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday");

  boolean contain(Instant now) {
    return entries.valueStream().anyMatch(entry -> contains(entry, now.atZone(zone(entry))));
  }

  private static boolean contains(JsonNode entry, ZonedDateTime time) {
    return inTimes(entry.path("times"), time)
        && inRanges(entry.path("weekdays"), time.getDayOfWeek().getValue() % 7, WEEKDAYS::indexOf)
        && inRanges(entry.path("days_of_month"), time.getDayOfMonth(), day -> dayOfMonth(day, time))
        && inRanges(entry.path("months"), time.getMonthValue(), Integer::parseInt)
        && inRanges(entry.path("years"), time.getYear(), Integer::parseInt);
  }

  /** The zone {@code Local} is that of Alertmanager's machine, which is not known here. */
  private static ZoneId zone(JsonNode entry) {
    String name = entry.path("location").asText("UTC");
    if (!ZoneId.SHORT_IDS.containsKey(name)
        && !ZoneRulesProvider.getAvailableZoneIds().contains(name)) {
      throw RoutingTree.unreadable("location: " + name);
    }
    return ZoneId.of(name, ZoneId.SHORT_IDS);
  }

  /** The end is exclusive, and may be 24:00. */
  private static boolean inTimes(JsonNode ranges, ZonedDateTime time) {
    String clock = LocalTime.of(time.getHour(), time.getMinute()).toString();
    return ranges.isEmpty()
        || ranges
            .valueStream()
            .anyMatch(range ->
                clock.compareTo(range.path("start_time").asText()) >= 0
                    && clock.compareTo(range.path("end_time").asText()) < 0);
  }

  /** A range is one value, or {@code FIRST:LAST} with both included. */
  private static boolean inRanges(JsonNode ranges, int value, ToIntFunction<String> number) {
    return ranges.isEmpty()
        || ranges
            .valueStream()
            .map(range -> List.of(range.asText().split(":", -1)))
            .anyMatch(ends ->
                number.applyAsInt(ends.getFirst()) <= value
                    && value <= number.applyAsInt(ends.getLast()));
  }

  /** A negative day counts from the end of the month. */
  private static int dayOfMonth(String written, ZonedDateTime time) {
    int day = Integer.parseInt(written);
    return day < 0 ? time.toLocalDate().lengthOfMonth() + day + 1 : day;
  }
}
