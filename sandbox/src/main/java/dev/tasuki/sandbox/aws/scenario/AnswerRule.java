package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How the requests that an entry applies to are answered. */
record AnswerRule(
    RequestFilter filter,
    Optional<ResourceUse> use,
    JsonNode answer,
    boolean fill,
    Optional<Long> pageSize,
    SimulatedError error) {
  /** The key that names the resource. */
  enum ResourceVerb {
    RESOURCE,
    CREATE,
    DELETE
  }

  record ResourceUse(
      ResourceVerb verb,
      String name,
      Optional<String> missing,
      JsonNode condition,
      JsonNode set,
      List<LaterState> then) {}

  /** It begins when the state before has lasted so long and was read so often. */
  record LaterState(Duration after, long afterReads, JsonNode set, boolean delete) {}
}
