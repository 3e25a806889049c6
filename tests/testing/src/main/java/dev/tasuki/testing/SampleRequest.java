package dev.tasuki.testing;

import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An approval request for tests: disruptive, unanswered, and open for an hour. It is read from JSON
 * as one of an earlier worker is, so no test has to name a field that is added later.
 *
 * @param group of which one member has to approve
 */
public record SampleRequest(
    String gate, int revision, String digest, String ask, String group, Instant asked) {
  /**
   * With these planned steps.
   *
   * @param type {@code OpenApproval}, which this module cannot see
   */
  public <T> T as(Class<T> type, List<?> steps) {
    return with(type, Map.of("steps", steps));
  }

  /** With these fields added or replaced. */
  public <T> T with(Class<T> type, Map<String, ?> more) {
    Map<String, Object> fields = new TreeMap<>();
    fields.putAll(Map.of("gate", gate, "revision", revision, "digest", digest, "ask", ask));
    fields.putAll(
        Map.of("risk", "disruptive", "confirm", "", "approvals", List.of(List.of(group))));
    fields.putAll(Map.of("asked", asked, "expires", asked.plus(Duration.ofHours(1))));
    fields.putAll(more);
    return Json.convert(fields, type);
  }
}
