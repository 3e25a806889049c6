package dev.tasuki.activities.aws.action.trail;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;

/**
 * Where CloudTrail delivers one day of one region.
 *
 * @param root such as {@code AWSLogs/111122223333}
 */
record TrailDay(String root, String region, LocalDate date) {
  static TrailDay of(String folder) {
    int last = folder.lastIndexOf("/CloudTrail/");
    String[] parts = folder.substring(last + 1).split("/", -1);
    try {
      return new TrailDay(
          folder.substring(0, last),
          parts[1],
          LocalDate.parse(String.join("-", parts[2], parts[3], parts[4])));
    } catch (DateTimeException e) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("digest.no-day", folder), e);
    }
  }

  String logs() {
    return folder("CloudTrail");
  }

  String digests() {
    return folder("CloudTrail-Digest");
  }

  Instant start() {
    return date.atStartOfDay(ZoneOffset.UTC).toInstant();
  }

  TrailDay next() {
    return new TrailDay(root, region, date.plusDays(1));
  }

  private String folder(String kind) {
    return String.join("/", root, kind, region, date.toString().replace('-', '/'), "");
  }
}
