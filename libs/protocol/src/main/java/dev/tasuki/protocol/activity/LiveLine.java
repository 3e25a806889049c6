package dev.tasuki.protocol.activity;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A progress message from a running attempt, such as the disruption budget that it waits for. It is
 * signalled to the run, and only displayed while the step runs.
 *
 * @param step the path of the step
 * @param lineText of any length; truncated and escaped for display
 * @param failure whether it says why Temporal repeats a call, and so holds only until that call
 *     ends
 */
public record LiveLine(
    String step,
    @WithEnglish("line") Text lineText,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean failure) {
  /** Name of the signal. */
  public static final String SIGNAL = "live-line";

  public LiveLine(String step, Text line) {
    this(step, line, false);
  }

  /** An attempt's progress, with this line for users. */
  public static Map<String, Object> addTo(Map<String, Object> progress, Text line) {
    Map<String, Object> all = new TreeMap<>(progress);
    all.put("line", line.english());
    all.put("lineText", line);
    return all;
  }

  /** The line in an attempt's progress. Own actions and earlier releases note only its English. */
  public static Optional<Text> in(Map<?, ?> progress) {
    if (!(progress.get("line") instanceof String line) || line.isBlank()) {
      return Optional.empty();
    }
    Object stored = progress.get("lineText");
    return Optional.of(
        stored == null ? Text.literal(line) : Json.convert(stored, Text.class).withEnglish(line));
  }
}
