package dev.tasuki.incident;

import dev.tasuki.message.ShortText;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.run.TerminalText;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Ids of incidents, such as {@code INC-2026-0142}: the year in UTC, and a number within it. */
public final class IncidentIds {
  private static final Pattern WHOLE = Pattern.compile("INC-[0-9]{4}-[0-9]{4,9}");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

  private IncidentIds() {}

  public static String of(int year, int number) {
    return String.format(Locale.ROOT, "INC-%d-%04d", year, number);
  }

  /** The id that a text is, in capitals. */
  public static Optional<String> whole(String text) {
    return Optional.of(text.strip().toUpperCase(Locale.ROOT))
        .filter(id -> WHOLE.matcher(id).matches());
  }

  /** Whether a text such as {@code 142} is the number of this id. */
  public static boolean isNumberOf(String text, String id) {
    return NUMBER.matcher(text).matches()
        && Integer.parseInt(text) == Integer.parseInt(id.substring(id.lastIndexOf('-') + 1));
  }

  /** The same for an incident that is not there and for one that the caller may not know of. */
  public static RunbookException unknown(String id) {
    return new RunbookException(
        RunbookError.INCIDENT_UNKNOWN,
        "no incident \"%s\"; tasuki incident list shows them"
            .formatted(ShortText.of(TerminalText.line(id), 60)));
  }
}
