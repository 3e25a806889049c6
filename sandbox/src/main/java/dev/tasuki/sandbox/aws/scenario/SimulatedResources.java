package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.aws.scenario.AnswerRule.LaterState;
import dev.tasuki.sandbox.aws.wire.MemberTrees;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The resources of scenarios by {@code kind/name}. A state moves on when somebody looks. */
final class SimulatedResources {
  private record ResourceState(JsonNode value, List<LaterState> later, Instant since, long reads) {}

  private final Map<String, ResourceState> states = new LinkedHashMap<>();
  private final Set<String> seen = new HashSet<>();
  private final InstantSource clock;

  SimulatedResources(InstantSource clock) {
    this.clock = clock;
  }

  Instant now() {
    return clock.instant();
  }

  /** As it is now. This does not count as a read. */
  Optional<JsonNode> peek(String name) {
    ResourceState state = states.get(name);
    if (state == null || state.later().isEmpty()) {
      return Optional.ofNullable(state).map(ResourceState::value);
    }
    LaterState next = state.later().getFirst();
    Instant due = state.since().plus(next.after());
    if (state.reads() < next.afterReads() || now().isBefore(due)) {
      return Optional.of(state.value());
    }
    if (next.delete()) {
      remove(name);
    } else {
      states.put(
          name,
          new ResourceState(
              MemberTrees.merge(state.value(), next.set()),
              state.later().subList(1, state.later().size()),
              next.afterReads() > 0 ? now() : due,
              0));
    }
    return peek(name);
  }

  Optional<JsonNode> read(String name) {
    seen.add(name);
    return peek(name);
  }

  JsonNode all(String kind) {
    List<String> names =
        states.keySet().stream().filter(name -> name.startsWith(kind + "/")).toList();
    return MemberTrees.array().addAll(names.stream().flatMap(name -> read(name).stream()).toList());
  }

  /** Without later states, those that were to come still come. */
  void put(String name, JsonNode value, List<LaterState> later) {
    ResourceState old = states.get(name);
    states.put(
        name,
        old == null || !later.isEmpty()
            ? new ResourceState(value, later, now(), 0)
            : new ResourceState(value, old.later(), old.since(), old.reads()));
  }

  void remove(String name) {
    states.remove(name);
  }

  void beginRequest() {
    seen.clear();
  }

  /** Counts one read of each resource that the request has seen. */
  void countReads() {
    seen.forEach(name ->
        states.computeIfPresent(
            name,
            (key, old) ->
                new ResourceState(old.value(), old.later(), old.since(), old.reads() + 1)));
  }
}
