package dev.tasuki.sandbox.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A modal that a user sees.
 *
 * @param revision counts its updates
 * @param typed what the user has put into fields, by block id
 * @param errors shown at fields, by block id
 */
public record OpenView(
    String id,
    String user,
    Map<String, Object> view,
    int revision,
    Map<String, List<String>> typed,
    Map<String, String> errors) {
  public JsonNode json() {
    return Json.mapper().valueToTree(view);
  }

  List<JsonNode> inputs() {
    return json().path("blocks").valueStream().filter(block -> block.has("element")).toList();
  }

  /** What a field holds: what was typed, or else what it began with. */
  List<String> values(JsonNode input) {
    JsonNode element = input.path("element");
    List<String> initial =
        Stream.of("initial_value", "initial_date_time", "initial_option", "initial_options")
            .filter(element::has)
            .map(element::path)
            .flatMap(one ->
                one.isValueNode()
                    ? Stream.of(one.asText())
                    : one.findValuesAsText("value").stream())
            .toList();
    return typed.getOrDefault(input.path("block_id").asText(), initial).stream()
        .filter(value -> !value.isEmpty())
        .toList();
  }

  /** Slack keeps what was typed into the fields that stay. */
  OpenView updated(Map<String, Object> next) {
    Map<String, List<String>> kept = new TreeMap<>(typed);
    kept.keySet().retainAll(Json.mapper().valueToTree(next).findValuesAsText("block_id"));
    return new OpenView(id, user, next, revision + 1, kept, Map.of());
  }

  OpenView filled(Map<String, List<String>> more) {
    Map<String, List<String>> all = new TreeMap<>(typed);
    all.putAll(more);
    return new OpenView(id, user, view, revision, all, errors);
  }

  OpenView withErrors(Map<String, String> shown) {
    return new OpenView(id, user, view, revision + 1, typed, shown);
  }

  /** As it stands in a payload. */
  Map<String, Object> sent(boolean withState) {
    Map<String, Object> state = new TreeMap<>();
    inputs().stream()
        .filter(_ -> withState)
        .forEach(input ->
            state.put(
                input.path("block_id").asText(),
                Map.of(input.at("/element/action_id").asText(), state(input))));
    Map<String, Object> sent = new TreeMap<>(view);
    sent.putAll(
        Map.of("id", id, "hash", Integer.toString(revision), "state", Map.of("values", state)));
    return sent;
  }

  private JsonNode state(JsonNode input) {
    String type = input.at("/element/type").asText();
    Optional<String> first = values(input).stream().findFirst();
    ObjectNode state = Json.mapper().createObjectNode().put("type", type);
    return switch (type) {
      case "checkboxes", "multi_static_select", "multi_external_select" ->
          state.putPOJO(
              "selected_options", values(input).stream().map(InputElement.Option::of).toList());
      case "radio_buttons", "static_select", "external_select" ->
          state.putPOJO("selected_option", first.map(InputElement.Option::of).orElse(null));
      case "datetimepicker" ->
          state.put("selected_date_time", first.map(Long::valueOf).orElse(null));
      default -> state.put("value", first.orElse(null));
    };
  }
}
