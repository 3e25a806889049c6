package dev.tasuki.starter.agent;

import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The arguments of a call, which fit the tool's schema. */
record ToolInput(Map<String, Object> arguments) {
  private static final int USUAL_WAIT = 20;

  Optional<String> optional(String name) {
    return Optional.ofNullable(arguments.get(name)).map(Object::toString);
  }

  String required(String name) {
    return optional(name).orElseThrow(() -> new IllegalStateException("the schema needs " + name));
  }

  Duration patience() {
    return Duration.ofSeconds(
        arguments.get("wait_seconds") instanceof Number given ? given.intValue() : USUAL_WAIT);
  }

  OneOffRequest oneOff() {
    return new OneOffRequest(
        optional("target"),
        optional("reason"),
        optional("commands"),
        Optional.ofNullable(arguments.get("steps")).map(Json::write),
        optional("runner"),
        optional("host"),
        optional("incident"),
        Optional.empty(),
        Optional.empty());
  }

  StartRequest start(Mode mode, Optional<String> usualTarget) {
    SortedMap<String, Object> parameters = new TreeMap<>();
    if (arguments.get("parameters") instanceof Map<?, ?> given) {
      given.forEach((name, value) -> parameters.put(name.toString(), value));
    }
    return new StartRequest(
        required("runbook"),
        optional("target").or(() -> usualTarget),
        parameters,
        Optional.of(mode.word()),
        optional("reason"),
        Optional.empty(),
        optional("incident"),
        Optional.empty());
  }
}
