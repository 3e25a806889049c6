package dev.tasuki.diagnosis.log;

import java.time.DateTimeException;
import java.time.Instant;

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
      return new LogLine(Timestamps.parse(first), space < 0 ? "" : written.substring(space + 1));
    } catch (DateTimeException noTime) {
      return new LogLine(otherwise, written);
    }
  }
}
