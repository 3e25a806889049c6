package dev.tasuki.protocol.incident;

import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/**
 * What became of a notice.
 *
 * @param missed a line for each person or group that it could not reach, with the reason
 * @param acknowledgedBy the person who answered at once, by a key of the phone
 * @param again whether some of those who were missed may be reached if it is sent again
 */
public record IncidentTold(
    List<String> reached,
    List<String> missed,
    Optional<String> acknowledgedBy,
    boolean again,
    @Beside List<Text> missedTexts) {
  public IncidentTold {
    reached = List.copyOf(reached);
    missed = List.copyOf(missed);
    missedTexts = Text.beside(missed, missedTexts);
  }

  /** Of a notice that is not sent again. */
  public IncidentTold(List<String> reached, List<Text> missed, Optional<String> acknowledgedBy) {
    this(reached, Text.inEnglish(missed), acknowledgedBy, false, missed);
  }
}
