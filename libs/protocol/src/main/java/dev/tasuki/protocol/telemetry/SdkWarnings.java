package dev.tasuki.protocol.telemetry;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewords the everyday warnings of Temporal's SDK, which name no run, or suggest that one is stuck.
 */
final class SdkWarnings {
  private static final Pattern FAILED =
      Pattern.compile(
          "Activity failure\\. ActivityId=\\S+, activityType=(\\S+), attempt=(\\d+): (.*)");
  private static final Pattern LATE_RESULT =
      Pattern.compile(
          "Failure during reporting of activity result .* ActivityType = (\\S+), WorkflowId=(\\S+), .*: NOT_FOUND: .*");
  private static final Pattern LATE_QUERY =
      Pattern.compile(
          "Failure while reporting workflow progress .* WorkflowId=(\\S+), .*: NOT_FOUND: query task not found.*");

  private SdkWarnings() {}

  /**
   * Any other line stays as it is.
   *
   * @param about the fields that the SDK has set for the thread
   */
  static String reworded(String line, Map<String, String> about) {
    Matcher failed = FAILED.matcher(line);
    if (failed.matches() && about.containsKey("WorkflowId")) {
      return "%s: attempt %s of %s has failed: %s"
          .formatted(about.get("WorkflowId"), failed.group(2), failed.group(1), failed.group(3));
    }
    Matcher result = LATE_RESULT.matcher(line);
    if (result.matches()) {
      return "%s: %s has answered after its timeout, or after the run had ended"
          .formatted(result.group(2), result.group(1));
    }
    Matcher query = LATE_QUERY.matcher(line);
    return query.matches()
        ? query.group(1) + ": a reader stopped waiting for its state, which does not affect the run"
        : line;
  }
}
