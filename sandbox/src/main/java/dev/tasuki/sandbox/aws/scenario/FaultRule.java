package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.fake.Moment;
import java.time.Duration;
import java.util.Optional;

/** A fault, and the requests that meet it. */
record FaultRule(RequestFilter filter, AwsFault fault) {
  sealed interface AwsFault {}

  record Throttling(SimulatedError error) implements AwsFault {}

  record AccessDenial(SimulatedError error) implements AwsFault {}

  record ErrorAt(Moment moment, SimulatedError error) implements AwsFault {}

  record ConnectionCut(Moment moment) implements AwsFault {}

  record SlowRequest(Duration delay) implements AwsFault {}

  record StaleRead(Optional<Duration> lasts, SimulatedError error) implements AwsFault {}

  record AlteredAnswer(JsonNode set) implements AwsFault {}

  record PartialFailure(String items, JsonNode failing, JsonNode report) implements AwsFault {}
}
