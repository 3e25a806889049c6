package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A health check or Helm action of Flux that is under way. Flux takes up no new commit until it
 * ends, and offers no way to end it.
 *
 * @param message as Flux words it
 */
record FluxWait(String message, Instant until) {
  /** Flux gives the timeout that it has worked out only in the message, as a duration of Go. */
  private static final Pattern TIMEOUT =
      Pattern.compile(
          "^Running .* timeout of (?:(\\d{1,4})h)?(?:(\\d{1,2})m)?(\\d{1,2})(?:\\.\\d+)?s$");

  /** That of a Kustomization or HelmRelease; absent if it is not waiting. */
  static Optional<FluxWait> of(JsonNode deployer) {
    for (JsonNode condition : deployer.at("/status/conditions")) {
      Matcher timeout = TIMEOUT.matcher(condition.path("message").asText());
      if (condition.path("type").asText().equals("Reconciling")
          && condition.path("status").asText().equals("True")
          && timeout.matches()) {
        Duration longest =
            Duration.ofHours(number(timeout, 1))
                .plusMinutes(number(timeout, 2))
                .plusSeconds(number(timeout, 3));
        return Optional.of(
            new FluxWait(
                timeout.group(),
                ApiFields.time(condition.path("lastTransitionTime")).plus(longest)));
      }
    }
    return Optional.empty();
  }

  /** Whether a Kustomization has applied this commit, and only waits for its health. */
  boolean checksHealthOf(String commit) {
    return !commit.isEmpty()
        && message.startsWith("Running health checks")
        && message.contains(commit);
  }

  private static long number(Matcher timeout, int group) {
    return timeout.group(group) == null ? 0 : Long.parseLong(timeout.group(group));
  }
}
