package dev.tasuki.starter.slack.dialog;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a person typed or filled in for a command of an incident.
 *
 * @param byField without those that are empty
 * @param revision of the incident as the person saw it
 * @param zone of a time that is typed without one
 */
record IncidentValues(Map<String, String> byField, int revision, ZoneId zone, Instant now) {
  private static final Set<String> AHEAD = Set.of("due", "next-at");
  private static final Set<String> TIMES = Set.of("occurred", "contained");

  String text(String field) {
    return byField.getOrDefault(field, "");
  }

  /** Of a choice. */
  int number(String field) {
    return Integer.parseInt(text(field));
  }

  /** A day alone means its end; a time of day the last such, or for a deadline the next. */
  Optional<Instant> time(String field) {
    return Optional.ofNullable(byField.get(field))
        .map(typed -> parsed(typed, AHEAD.contains(field)));
  }

  /** The content of a field of the report, of which two are times. */
  String reportText() {
    return TIMES.contains(text("field"))
        ? parsed(text("content"), false).toString()
        : text("content");
  }

  private Instant parsed(String typed, boolean ahead) {
    String time =
        TypedCommand.narrow(typed).strip().replace('/', '-').replaceFirst("[\\s\\p{Z}]+", "T");
    try {
      if (time.matches("[0-9]{1,2}:[0-9]{2}")) {
        ZonedDateTime today =
            now.atZone(zone).with(LocalTime.parse(time.length() < 5 ? "0" + time : time));
        return (today.toInstant().isAfter(now) == ahead ? today : today.plusDays(ahead ? 1 : -1))
            .toInstant();
      }
      if (!time.contains("T")) {
        return LocalDate.parse(time).atTime(23, 59).atZone(zone).toInstant();
      }
      return time.matches(".*T[0-9:.]+")
          ? LocalDateTime.parse(time).atZone(zone).toInstant()
          : OffsetDateTime.parse(time).toInstant();
    } catch (DateTimeParseException e) {
      throw Declined.usage("dialog.incident.time", typed, zone.getId());
    }
  }
}
