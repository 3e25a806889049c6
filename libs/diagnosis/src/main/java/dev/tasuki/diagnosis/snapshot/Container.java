package dev.tasuki.diagnosis.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A container of a pod: what was asked for, and what the kubelet says of it. */
public record Container(JsonNode spec, JsonNode status, boolean init) {
  public String name() {
    return spec.path("name").asText();
  }

  public String image() {
    return spec.path("image").asText();
  }

  public boolean ready() {
    return status.path("ready").asBoolean();
  }

  public boolean running() {
    return status.path("state").has("running");
  }

  /** An init container that runs beside the others. */
  public boolean sidecar() {
    return init && spec.path("restartPolicy").asText().equals("Always");
  }

  /** It has ended with 0, and that was its job. */
  public boolean completed() {
    return status.at("/state/terminated/exitCode").asInt(-1) == 0
        && !sidecar()
        && (init || restarts() == 0);
  }

  /** Why it waits; empty if it does not. */
  public String waiting() {
    return status.at("/state/waiting/reason").asText();
  }

  public boolean starting() {
    return Set.of("PodInitializing", "ContainerCreating").contains(waiting());
  }

  public String waitingMessage() {
    return status.at("/state/waiting/message").asText();
  }

  public long restarts() {
    return status.path("restartCount").asLong();
  }

  /** Its last end. Between restarts a kubelet reports that as the present state for a while. */
  public Optional<JsonNode> end() {
    return Stream.of(status.at("/state/terminated"), status.at("/lastState/terminated"))
        .filter(end -> end.isObject() && !completed())
        .findFirst();
  }

  /** The epoch if it never ended. */
  public Instant ended() {
    return end().map(end -> ApiFields.time(end.path("finishedAt"))).orElse(Instant.EPOCH);
  }

  /** A field of its last end, such as {@code reason}; empty if it never ended. */
  public String endField(String name) {
    return end().map(end -> end.path(name).asText()).orElse("");
  }

  public boolean outOfMemory() {
    return endField("reason").equals("OOMKilled")
        || endField("message").matches("(?s).*(OOM-killed|cannot allocate memory).*");
  }

  /** When it last started; the epoch if it never did. */
  public Instant started() {
    return ApiFields.latest(
        Stream.of("/state/running", "/state/terminated", "/lastState/terminated")
            .map(state -> ApiFields.time(status.at(state + "/startedAt"))));
  }

  /** How long the run lasted that ended last. */
  public Duration lastRun() {
    return end()
        .map(end -> Duration.between(ApiFields.time(end.path("startedAt")), ended()))
        .orElse(Duration.ZERO);
  }

  /** How much it says about a failure of its pod. */
  int severity() {
    if (completed() || ready()) {
      return end().isPresent() ? 2 : 0;
    }
    if (end().isPresent() || (!waiting().isEmpty() && !starting())) {
      return 4;
    }
    return running() ? 3 : 1;
  }

  /** How long after its start a probe of this kind gives up; zero if it has none. */
  public Duration patience(String kind) {
    JsonNode probe = spec.path(kind + "Probe");
    long failures =
        probe.path("periodSeconds").asLong(10) * probe.path("failureThreshold").asLong(3);
    return Duration.ofSeconds(
        probe.isObject() ? probe.path("initialDelaySeconds").asLong() + failures : 0);
  }
}
