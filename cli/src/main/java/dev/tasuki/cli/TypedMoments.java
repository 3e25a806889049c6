package dev.tasuki.cli;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.type.MomentText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.regex.Pattern;

/**
 * Moments as somebody types them at night: a time of day is enough, and the zone is the terminal's.
 */
public record TypedMoments(TerminalCommand command) {
  private static final Pattern TIME_OF_DAY = Pattern.compile("[0-9]{1,2}:[0-9]{2}");
  private static final Pattern DAY = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}");

  /** A time of day is the last such; a day is its beginning. */
  public Instant past(String typed) {
    return read(typed, false);
  }

  /** A time of day is the next such; a day is its end. */
  public Instant future(String typed) {
    return read(typed, true);
  }

  private Instant read(String typed, boolean ahead) {
    ZoneId zone = command.terminal().zone();
    try {
      if (TIME_OF_DAY.matcher(typed).matches()) {
        ZonedDateTime now = command.terminal().clock().instant().atZone(zone);
        ZonedDateTime today =
            now.with(
                LocalTime.parse(
                    typed,
                    DateTimeFormatter.ofPattern("H:mm").withResolverStyle(ResolverStyle.STRICT)));
        return (today.isAfter(now) == ahead ? today : today.plusDays(ahead ? 1 : -1)).toInstant();
      }
      if (DAY.matcher(typed).matches()) {
        return LocalDate.parse(typed)
            .atTime(ahead ? LocalTime.of(23, 59, 59) : LocalTime.MIN)
            .atZone(zone)
            .toInstant();
      }
      return MomentText.parse(typed)
          .orElseGet(() -> LocalDateTime.parse(typed.replace(' ', 'T')).atZone(zone).toInstant());
    } catch (DateTimeException e) {
      throw new CliException(
          ExitCode.WRONG_USAGE, command.text("cli.incident.time", TerminalText.line(typed)), e);
    }
  }
}
