package dev.tasuki.values.type;

import dev.tasuki.values.message.Text;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Moments as users and YAML write them: a date, a time of day and its zone, such as {@code
 * 2026-12-20T09:00:00Z} or {@code 2026-12-20 18:00 +0900}.
 */
public final class MomentText {
  /** What to write, for messages. */
  public static final String EXAMPLE = "2026-11-22T09:00:00Z";

  private static final Pattern DATE = Pattern.compile("(\\d{4})-(\\d{1,2})-(\\d{1,2})");
  private static final Pattern WRITTEN =
      Pattern.compile(
          DATE.pattern()
              + "(?:[Tt]|[ \\t]+)(\\d{1,2}):(\\d{2})(?::(\\d{2}(?:\\.\\d{1,9})?))?"
              + "(?:[ \\t]*(?:([Zz])|([-+])(\\d{1,2})(?::?(\\d{2}))?))?");

  private MomentText() {}

  /** Empty if the text is no moment, or does not say its zone. */
  public static Optional<Instant> parse(String text) {
    return instant(withOffset(text).orElse(text));
  }

  /** As expressions take it, such as {@code 2026-12-20T18:00:00+09:00}. */
  public static Optional<String> withOffset(String text) {
    Matcher written = WRITTEN.matcher(text);
    boolean zoned = written.matches() && (written.group(7) != null || written.group(8) != null);
    return zoned ? Optional.of(iso(written)) : Optional.empty();
  }

  /** The same moment in ISO-8601; the text itself where it is that, or no moment. */
  public static String iso(String text) {
    return instant(text).isPresent() ? text : parse(text).map(Instant::toString).orElse(text);
  }

  private static Optional<Instant> instant(String iso) {
    // Most texts are no moment, and an exception for each costs time.
    if (iso.isEmpty() || "0123456789+-".indexOf(iso.charAt(0)) < 0) {
      return Optional.empty();
    }
    try {
      return Optional.of(Instant.parse(iso));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static String iso(Matcher written) {
    String seconds = written.group(6);
    return "%s-%s-%sT%s:%s:%s%s"
        .formatted(
            written.group(1),
            two(written.group(2)),
            two(written.group(3)),
            two(written.group(4)),
            written.group(5),
            seconds == null ? "00" : seconds,
            written.group(7) != null ? "Z" : offset(written));
  }

  private static String offset(Matcher written) {
    String minutes = written.group(10);
    return written.group(8) + two(written.group(9)) + ":" + (minutes == null ? "00" : minutes);
  }

  private static String two(String digits) {
    return digits.length() == 1 ? "0" + digits : digits;
  }

  /** What text that is no moment lacks, and what to write instead. */
  public static Text correction(String text) {
    if (DATE.matcher(text).matches()) {
      return Text.of("moment.no-time.hint", text + "T09:00:00+09:00");
    }
    Matcher written = WRITTEN.matcher(text);
    return written.matches() && written.group(7) == null && written.group(8) == null
        ? Text.of("moment.no-zone.hint", text + "+09:00", text + "Z")
        : Text.of("write.two-examples", EXAMPLE, "2026-11-22 18:00 +0900");
  }
}
