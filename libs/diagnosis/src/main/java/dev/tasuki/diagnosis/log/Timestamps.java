package dev.tasuki.diagnosis.log;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Reads the times of log lines and objects, for which the JDK's parser would take longer than all
 * else that is done with them.
 */
public final class Timestamps {
  /** How Kubernetes writes a time before its Z. The fraction may be shorter or absent. */
  private static final String FORM = "0000-00-00T00:00:00.000000000";

  private static final int POINT = FORM.indexOf('.');

  private Timestamps() {}

  /**
   * Gives the same as {@link Instant#parse}.
   *
   * @throws DateTimeException if the text is no time
   */
  public static Instant parse(String text) {
    if (!hasTheUsualForm(text)) {
      return Instant.parse(text);
    }
    int hour = twoDigits(text, 11);
    int minute = twoDigits(text, 14);
    int second = twoDigits(text, 17);
    if (hour > 23 || minute > 59 || second > 59) {
      return Instant.parse(text);
    }
    int nanos = 0;
    for (int at = POINT + 1; at < FORM.length(); at++) {
      nanos = nanos * 10 + (at < text.length() - 1 ? text.charAt(at) - '0' : 0);
    }
    int year = twoDigits(text, 0) * 100 + twoDigits(text, 2);
    long day = LocalDate.of(year, twoDigits(text, 5), twoDigits(text, 8)).toEpochDay();
    return Instant.ofEpochSecond(((day * 24 + hour) * 60 + minute) * 60 + second, nanos);
  }

  private static boolean hasTheUsualForm(String text) {
    int zone = text.length() - 1;
    if (zone < POINT || zone > FORM.length() || text.charAt(zone) != 'Z') {
      return false;
    }
    for (int at = 0; at < zone; at++) {
      char letter = text.charAt(at);
      if ((letter >= '0' && letter <= '9' ? '0' : letter) != FORM.charAt(at)) {
        return false;
      }
    }
    return true;
  }

  private static int twoDigits(String text, int from) {
    return (text.charAt(from) - '0') * 10 + (text.charAt(from + 1) - '0');
  }
}
