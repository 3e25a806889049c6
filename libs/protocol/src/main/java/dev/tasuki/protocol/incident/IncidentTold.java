package dev.tasuki.protocol.incident;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;
import java.util.Optional;

/**
 * What became of a notice.
 *
 * @param missedTexts a line for each person or group that it could not reach, with the reason
 * @param acknowledgedBy the person who answered at once, by a key of the phone
 * @param again whether some of those who were missed may be reached if it is sent again
 */
public record IncidentTold(
    List<String> reached,
    @WithEnglish(value = "missed", stored = true) List<Text> missedTexts,
    Optional<String> acknowledgedBy,
    boolean again) {
  public IncidentTold {
    reached = List.copyOf(reached);
    missedTexts = List.copyOf(missedTexts);
  }

  /** Of a notice that is not sent again. */
  public IncidentTold(List<String> reached, List<Text> missed, Optional<String> acknowledgedBy) {
    this(reached, missed, acknowledgedBy, false);
  }
}
