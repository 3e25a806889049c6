package dev.tasuki.starter.slack.dialog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** What a person did in Slack, as Slack sends it. Whatever is missing reads as empty. */
public record SlackRequest(JsonNode json) {
  /** What kind of thing was done. */
  public enum Kind {
    COMMAND,
    BUTTON,
    FORM,
    CHOICES,
    OTHER
  }

  public Kind kind() {
    return switch (at("/type")) {
      case "block_actions", "message_action" -> Kind.BUTTON;
      case "view_submission" -> Kind.FORM;
      case "block_suggestion" -> Kind.CHOICES;
      default -> json.has("command") ? Kind.COMMAND : Kind.OTHER;
    };
  }

  /** The workspace in which it was done, and that of the person. */
  public List<String> teams() {
    return List.of(
        at("/team_id", "/team/id", "/user/team_id"), at("/user/team_id", "/team_id", "/team/id"));
  }

  /** The Enterprise Grid organization in which it was done; empty outside of one. */
  public String organization() {
    return at("/enterprise_id", "/enterprise/id", "/team/enterprise_id");
  }

  /** The workspace in which it was done. An app of a whole organization may be told only that. */
  public String workspace() {
    return at("/team_id", "/team/id", "/enterprise/id", "/user/team_id");
  }

  public String app() {
    return at("/api_app_id");
  }

  public String user() {
    return at("/user_id", "/user/id");
  }

  public String trigger() {
    return at("/trigger_id");
  }

  public String responseUrl() {
    return at("/response_url");
  }

  /** Id of the window in which it was done; empty outside of one. */
  public String window() {
    return at("/view/id");
  }

  /** The channel in which the interaction started. */
  public String channel() {
    return window().isEmpty()
        ? at("/channel_id", "/container/channel_id", "/channel/id")
        : carried(0);
  }

  /** Timestamp of the message with which the person began. */
  String message() {
    return window().isEmpty() ? at("/container/message_ts") : carried(1);
  }

  /** Of the button, the shortcut, the form or the source of choices. */
  public String name() {
    return at("/actions/0/action_id", "/action_id", "/callback_id", "/view/callback_id");
  }

  /** What was typed, or what the button or the form carries. */
  String value() {
    return kind() == Kind.FORM ? note() : at("/actions/0/value", "/value", "/text");
  }

  /** What the window carries. */
  String note() {
    return carried(2);
  }

  /** The blocks above the button that was pressed. Slack sends none of an ephemeral message. */
  List<JsonNode> blocksAbove() {
    List<JsonNode> all =
        json.at(window().isEmpty() ? "/message/blocks" : "/view/blocks").valueStream().toList();
    List<JsonNode> above =
        all.stream()
            .takeWhile(block -> !block.findValuesAsText("value").contains(value()))
            .toList();
    return above.size() < all.size() ? above : List.of();
  }

  /** The values of a field; none where it is empty. */
  List<String> values(String field) {
    return exact(field).stream().map(String::strip).filter(value -> !value.isEmpty()).toList();
  }

  /** Whether the form had this field, filled in or not. */
  boolean has(String field) {
    return json.at("/view/state/values").has(field);
  }

  /** Whether its values were picked from a menu. */
  boolean isPicked(String field) {
    return !json.at("/view/state/values").path(field).findValues("selected_options").isEmpty();
  }

  /** The values of a field, with their white space. */
  List<String> exact(String field) {
    JsonNode state =
        json.at("/view/state/values")
            .path(field)
            .valueStream()
            .findFirst()
            .orElse(MissingNode.getInstance());
    return state.hasNonNull("selected_date_time")
        ? List.of(Instant.ofEpochSecond(state.path("selected_date_time").asLong()).toString())
        : state.findValues("value").stream().map(value -> value.asText("")).toList();
  }

  String field(String name) {
    return String.join(",", values(name));
  }

  /** The same for a form that is sent twice with the same content, and for nothing else. */
  String clickId() {
    return idOf(
        window().isEmpty()
            ? List.of(user(), trigger(), value())
            : List.of(user(), window(), name(), value(), json.at("/view/state/values")));
  }

  static String idOf(List<?> parts) {
    return "slack-" + Json.digest(parts).substring("sha256:".length()).substring(0, 40);
  }

  /** A window carries {@code CHANNEL MESSAGE NOTE}. */
  private String carried(int part) {
    String[] parts = at("/view/private_metadata").split(" ", 3);
    return parts.length == 3 ? parts[part] : "";
  }

  private String at(String... pointers) {
    return Stream.of(pointers)
        .map(pointer -> json.at(pointer).asText(""))
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }
}
