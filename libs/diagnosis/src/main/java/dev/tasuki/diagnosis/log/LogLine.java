package dev.tasuki.diagnosis.log;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** One line that a container wrote. */
public record LogLine(Instant at, String text) {

  /** Of a line as the kubelet gives it, with its time in front; without one, at the given time. */
  public static LogLine of(String written, Instant otherwise) {
    int space = written.indexOf(' ');
    String first = space < 0 ? written : written.substring(0, space);
    if (first.length() < "2026-01-01T00:00:00Z".length() || first.charAt(10) != 'T') {
      return new LogLine(otherwise, written);
    }
    try {
      return new LogLine(time(first), space < 0 ? "" : written.substring(space + 1));
    } catch (DateTimeException | NumberFormatException noTime) {
      return new LogLine(otherwise, written);
    }
  }

  /** The JDK's parser would take longer than all else that is done with a line. */
  private static Instant time(String text) {
    if (!text.endsWith("Z")) {
      return Instant.parse(text);
    }
    int digits = Math.clamp(text.length() - 21, 0, 9);
    int nanos = digits == 0 ? 0 : number(text, 20, digits) * (int) Math.pow(10, 9 - digits);
    return LocalDateTime.of(
            number(text, 0, 4),
            number(text, 5, 2),
            number(text, 8, 2),
            number(text, 11, 2),
            number(text, 14, 2),
            number(text, 17, 2),
            nanos)
        .toInstant(ZoneOffset.UTC);
  }

  private static int number(String text, int from, int digits) {
    return Integer.parseInt(text, from, from + digits, 10);
  }
}
