package dev.tasuki.incidents.model;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Ids of incidents, such as {@code INC-2026-0142}: the year in UTC, and a number within it. A
 * restricted one, such as {@code INC-2026-R482913}, leaves no gap in these numbers.
 */
public final class IncidentIds {
  private static final Pattern WHOLE = Pattern.compile("INC-[0-9]{4}-([0-9]{4,9}|R[0-9]{6})");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

  private static final Pattern NUMBERED = Pattern.compile("INC-([0-9]{4})-([0-9]{4,8})");

  private IncidentIds() {}

  /** A place among the numbers that are given in order. */
  public record Numbered(int year, int number) {}

  /** Empty for a restricted incident, and for what is no id. */
  public static Optional<Numbered> numbered(String id) {
    Matcher parts = NUMBERED.matcher(id);
    return parts.matches()
        ? Optional.of(
            new Numbered(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  public static String of(int year, int number) {
    return String.format(Locale.ROOT, "INC-%d-%04d", year, number);
  }

  /** Builds the id of a restricted incident from a random number. */
  public static String restricted(int year, int chance) {
    return String.format(Locale.ROOT, "INC-%d-R%06d", year, Math.floorMod(chance, 1_000_000));
  }

  /** The id that a text is, in capitals. */
  public static Optional<String> whole(String text) {
    return Optional.of(text.strip().toUpperCase(Locale.ROOT))
        .filter(id -> WHOLE.matcher(id).matches());
  }

  /** Whether a text such as {@code 142} or {@code R482913} is the number of this id. */
  public static boolean isNumberOf(String text, String id) {
    String own = id.substring(id.lastIndexOf('-') + 1);
    return (NUMBER.matcher(text).matches() && NUMBER.matcher(own).matches())
        ? Integer.parseInt(text) == Integer.parseInt(own)
        : text.equalsIgnoreCase(own);
  }

  /** The same for an incident that is not there and for one that the caller may not know of. */
  public static RunbookException unknown(String id) {
    return new RunbookException(
        RunbookError.INCIDENT_UNKNOWN,
        Text.of("incident.unknown-id", ShortText.of(TerminalText.line(id), 60)));
  }
}
