package dev.tasuki.runs.view;

import dev.tasuki.values.message.Text;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The times in what a run says, as the reader's clock has them. */
public final class LocalTimes {
  private static final Pattern TIME =
      Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(?:\\.[0-9]+)?Z");
  private static final DateTimeFormatter LOCAL =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ENGLISH);
  private static final ZoneId UTC = ZoneId.of("UTC");

  private LocalTimes() {}

  /** The text in a language, with its times in that zone. Its data stays as it is. */
  public static String in(Text text, Locale language, ZoneId zone) {
    return text.in(language, times -> in(times, zone));
  }

  /** The same text, with the times in it in that zone. */
  public static String in(String text, ZoneId zone) {
    return TIME.matcher(text).replaceAll(time -> local(time, zone));
  }

  /** The moment in that zone. An offset of 0 is called "UTC", not "Z". */
  public static ZonedDateTime at(Instant moment, ZoneId zone) {
    return moment.atZone(zone.equals(ZoneOffset.UTC) ? UTC : zone);
  }

  private static String local(MatchResult time, ZoneId zone) {
    try {
      return LOCAL.format(at(Instant.parse(time.group()), zone));
    } catch (DateTimeException e) {
      return time.group();
    }
  }
}
