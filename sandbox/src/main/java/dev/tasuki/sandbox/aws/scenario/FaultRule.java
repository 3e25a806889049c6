package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.standin.Moment;
import java.time.Duration;
import java.util.Optional;

/** A fault, and the requests that meet it. */
record FaultRule(RequestFilter filter, AwsFault fault) {
  sealed interface AwsFault {}

  record Throttling(PlayedError error) implements AwsFault {}

  record AccessDenial(PlayedError error) implements AwsFault {}

  record ErrorAt(Moment moment, PlayedError error) implements AwsFault {}

  record ConnectionCut(Moment moment) implements AwsFault {}

  record SlowRequest(Duration delay) implements AwsFault {}

  record StaleRead(Optional<Duration> lasts, PlayedError error) implements AwsFault {}

  record AlteredAnswer(JsonNode set) implements AwsFault {}

  record PartialFailure(String items, JsonNode failing, JsonNode report) implements AwsFault {}
}
