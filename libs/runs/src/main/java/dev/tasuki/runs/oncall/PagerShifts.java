package dev.tasuki.runs.oncall;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a worker last read of a schedule in PagerDuty.
 *
 * @param id of the schedule in PagerDuty
 * @param failureText why it cannot be read now; the entries are then from before
 */
public record PagerShifts(
    String id, List<Entry> entries, @WithEnglish("failure") Optional<Text> failureText) {
  public PagerShifts {
    entries = List.copyOf(entries);
  }

  /**
   * One user's shift. Each process finds the member by its own tasuki.yml.
   *
   * @param mail as {@link #digestOf} gives it, so that no address enters a history
   */
  public record Entry(String name, String mail, Instant from, Instant until) {}

  public static String digestOf(String mailAddress) {
    return Json.digestOfText(mailAddress.toLowerCase(Locale.ROOT));
  }
}
