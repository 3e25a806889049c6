package dev.tasuki.sandbox.slack;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.slack.FakeSlack.Answer;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What one user does in Slack: types commands, clicks buttons, fills in windows. */
public final class Gestures {
  static final String APP = "A0TASUKI";

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final FakeSlack slack;
  private final Workspace workspace;
  private final Sender sender;

  /** The claimed sender of a payload, and how it is signed. */
  record Sender(SlackUser user, String team, String app, Signing signing, String channel) {}

  Gestures(FakeSlack slack, Workspace workspace, Sender sender) {
    this.slack = slack;
    this.workspace = workspace;
    this.sender = sender;
  }

  public Gestures signing(Signing signing) {
    return new Gestures(
        slack,
        workspace,
        new Sender(sender.user(), sender.team(), sender.app(), signing, sender.channel()));
  }

  /** Acts as a user from another workspace in a shared channel. */
  public Gestures ofTeam(String team) {
    return new Gestures(
        slack,
        workspace,
        new Sender(sender.user(), team, sender.app(), sender.signing(), sender.channel()));
  }

  public Gestures byApp(String app) {
    return new Gestures(
        slack,
        workspace,
        new Sender(sender.user(), sender.team(), app, sender.signing(), sender.channel()));
  }

  /** Typing in another channel, which the user has to be able to open. */
  public Gestures in(String channel) {
    if (!slack.channels(user()).containsKey(channel)) {
      throw new IllegalArgumentException(user() + " sees no channel " + channel);
    }
    return new Gestures(
        slack,
        workspace,
        new Sender(sender.user(), sender.team(), sender.app(), sender.signing(), channel));
  }

  /** Types what follows {@code /runbook}. */
  public Answer command(String text) throws InterruptedException {
    workspace.closeView(user());
    String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    Answer answer =
        send(
            Map.of(
                "team_id",
                sender.team(),
                "api_app_id",
                sender.app(),
                "channel_id",
                sender.channel(),
                "channel_name",
                slack.channels(user()).getOrDefault(sender.channel(), ""),
                "user_id",
                user(),
                "user_name",
                sender.user().name(),
                "command",
                "/runbook",
                "text",
                escaped,
                "response_url",
                responseUrl(),
                "trigger_id",
                workspace.trigger(user())));
    JsonTrees.parseMap(answer.body())
        .filter(_ -> answer.status() == 200)
        .ifPresent(json ->
            workspace.tell(
                user(), JsonTrees.text(json.get("text")), JsonTrees.list(json.get("blocks"))));
    return answer;
  }

  /** Clicks a button of a message as it was shown, which may be out of date. */
  public Answer click(ChannelMessage message, String action) throws InterruptedException {
    return click(message, action, "");
  }

  Answer click(ChannelMessage message, String action, String value) throws InterruptedException {
    workspace.closeView(user());
    String channel = slack.channelOf(message.ts());
    return interact(
        "block_actions",
        Map.of(
            "container",
            Map.of("type", "message", "message_ts", message.ts(), "channel_id", channel),
            "channel",
            Map.of("id", channel),
            "message",
            WebApi.json(message, false),
            "response_url",
            responseUrl(),
            "actions",
            List.of(button(message.blocks(), action, value))));
  }

  /** Clicks the first button of this name in the open window whose value contains a text. */
  public Answer clickInWindow(String action, String value) throws InterruptedException {
    return act(button(window().view(), action, value));
  }

  /** Uses the app's shortcut on a message, which is given as Slack's JSON. */
  public Answer shortcut(Map<String, Object> message) throws InterruptedException {
    workspace.closeView(user());
    return interact(
        "message_action",
        Map.of(
            "callback_id",
            SlackApp.ABOUT,
            "channel",
            Map.of("id", slack.options().channel()),
            "message",
            message,
            "response_url",
            responseUrl()));
  }

  /** Fills in a field, and notifies the app if the field has {@code dispatch_action} set. */
  public Gestures fill(String field, String... values) throws InterruptedException {
    JsonNode input = input(field);
    workspace.changeView(window().id(), open -> open.filled(Map.of(field, List.of(values))));
    if (input.path("dispatch_action").asBoolean()) {
      act(Map.of("block_id", field, "action_id", input.at("/element/action_id").asText()));
    }
    return this;
  }

  /**
   * Loads the options of an external select menu. As in Slack, the other fields are not sent to the
   * app.
   */
  public List<String> choices(String field, String typed) throws InterruptedException {
    Answer answer =
        interact(
            "block_suggestion",
            Map.of(
                "view",
                window().sent(false),
                "block_id",
                field,
                "action_id",
                input(field).at("/element/action_id").asText(),
                "value",
                typed));
    return JsonTrees.list(JsonTrees.parseMap(answer.body()).orElse(Map.of()).get("options"))
        .stream()
        .map(option -> JsonTrees.text(option.get("value")))
        .toList();
  }

  /** Sends the open window, unless a required field is empty. */
  public Answer submit() throws InterruptedException {
    OpenView open = window();
    Map<String, String> errors = new TreeMap<>();
    open.inputs().stream()
        .filter(input -> !input.path("optional").asBoolean() && open.values(input).isEmpty())
        .forEach(input ->
            errors.put(input.path("block_id").asText(), "Please complete this required field."));
    Answer answer =
        errors.isEmpty()
            ? interact("view_submission", Map.of("view", open.sent(true)))
            : new Answer(200, "");
    Map<String, Object> reply = JsonTrees.parseMap(answer.body()).orElse(Map.of());
    JsonTrees.map(reply.get("errors"))
        .forEach(
            (field, text) -> errors.put(input(field).path("block_id").asText(), text.toString()));
    if (reply.containsKey("view")) {
      Map<String, Object> view = JsonTrees.map(reply.get("view"));
      if (!BlockRules.ofView(view).isEmpty()) {
        throw new IllegalStateException("Slack takes no such window: " + BlockRules.ofView(view));
      }
      workspace.changeView(open.id(), shown -> shown.updated(view));
    } else if (!errors.isEmpty()) {
      workspace.changeView(open.id(), shown -> shown.withErrors(errors));
    } else if (answer.status() == 200) {
      workspace.closeView(user());
    }
    return answer;
  }

  /** Waits for a window whose JSON or errors contain a text. */
  public OpenView awaitWindow(String text) {
    return await(
        text,
        () ->
            workspace
                .view(user())
                .filter(open -> (open.json().toString() + open.errors()).contains(text)));
  }

  /** Waits until the last thing that the user alone was told contains a text. */
  public ChannelMessage awaitTold(String text) {
    return await(
        text,
        () ->
            workspace.ephemerals(user()).reversed().stream()
                .findFirst()
                .filter(told -> told.text().contains(text))
                .map(EphemeralMessage::asMessage));
  }

  private <T> T await(String text, Supplier<Optional<T>> look) {
    var _ = Await.until(PATIENCE, () -> look.get().isPresent());
    return look.get()
        .orElseThrow(() ->
            new IllegalStateException(
                "%s never saw \"%s\"; was told %s, and sees %s"
                    .formatted(
                        user(),
                        text,
                        workspace.ephemerals(user()).stream().map(EphemeralMessage::text).toList(),
                        workspace.view(user()))));
  }

  private OpenView window() {
    return workspace
        .view(user())
        .orElseThrow(() -> new IllegalStateException("no modal is open for " + user()));
  }

  private JsonNode input(String field) {
    return window().inputs().stream()
        .filter(input -> input.path("block_id").asText().equals(field))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("the window has no field " + field));
  }

  private Answer act(Object action) throws InterruptedException {
    return interact(
        "block_actions",
        Map.of(
            "container",
            Map.of("type", "view", "view_id", window().id()),
            "view",
            window().sent(true),
            "actions",
            List.of(action)));
  }

  private Answer interact(String type, Map<String, Object> own) throws InterruptedException {
    Map<String, Object> payload = new TreeMap<>(own);
    payload.putAll(
        Map.of(
            "type",
            type,
            "team",
            Map.of("id", slack.options().team()),
            "user",
            Map.of(
                "id",
                user(),
                "username",
                sender.user().name(),
                "team_id",
                slack.directory().home(user()).orElse(sender.team())),
            "api_app_id",
            sender.app(),
            "trigger_id",
            workspace.trigger(user()),
            "is_enterprise_install",
            false));
    return send(payload);
  }

  /** Delivers the payload and, as Slack does, tells the user if the request failed. */
  private Answer send(Map<String, Object> own) throws InterruptedException {
    Map<String, Object> payload = new TreeMap<>(own);
    slack
        .directory()
        .organization()
        .map(id ->
            own.containsKey("command")
                ? Map.of("enterprise_id", id)
                : Map.of("enterprise", Map.of("id", id)))
        .ifPresent(payload::putAll);
    Answer answer = slack.deliver(payload, sender.signing());
    if (answer.status() != 200) {
      workspace.tell(
          user(), "This did not work (" + answer.status() + "): " + answer.body(), List.of());
    }
    return answer;
  }

  private static JsonNode button(Object shown, String action, String value) {
    return Json.mapper().valueToTree(shown).findParents("action_id").stream()
        .filter(button ->
            button.path("action_id").asText().equals(action)
                && button.path("value").asText().contains(value))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException("there is no button \"" + action + "\" in " + shown));
  }

  private String responseUrl() {
    return slack.url().resolve("/respond/" + workspace.response(user())).toString();
  }

  private String user() {
    return sender.user().id();
  }
}
