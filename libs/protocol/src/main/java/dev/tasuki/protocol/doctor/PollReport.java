package dev.tasuki.protocol.doctor;

import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What a worker last found when it read the Alertmanager of an integration. Starters read it from
 * the payload store.
 *
 * @param problem why no alerts came, or why they may be the wrong ones
 */
public record PollReport(Instant at, Optional<Text> problem) {
  /** A worker writes its report again after so long, also if nothing has changed. */
  public static final Duration RENEWED = Duration.ofMinutes(1);

  /** Absent if no worker has written one. */
  public static Optional<PollReport> read(SharedStore store, String integration)
      throws IOException {
    Optional<byte[]> content = store.read(file(integration));
    return content.isEmpty()
        ? Optional.empty()
        : Optional.of(Json.mapper().readValue(content.get(), PollReport.class));
  }

  public void write(SharedStore store, String integration) throws IOException {
    store.write(file(integration), Json.write(this).getBytes(StandardCharsets.UTF_8));
  }

  /** The problem as health lists it. */
  public static Diagnosis diagnosis(String integration, Text problem) {
    return Diagnosis.degraded(
        "alerts." + integration + ".poll", problem.english(), Text.of("poll.fix").english());
  }

  private static String file(String integration) {
    return "alert-polls/" + integration + ".json";
  }
}
