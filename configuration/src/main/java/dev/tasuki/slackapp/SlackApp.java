package dev.tasuki.slackapp;

import dev.tasuki.message.Messages;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** What Slack is told about Tasuki. */
public final class SlackApp {
  /** What people type in Slack. */
  public static final String COMMAND = "/runbook";

  /** Path of the starter to which Slack posts what people type. */
  public static final String COMMANDS = "/slack/commands";

  /** Path of the starter to which Slack posts clicks and forms. */
  public static final String INTERACTIVITY = "/slack/interactivity";

  private static final String NAME = "Tasuki";

  /** Of a slash command; no method needs it. */
  private static final String COMMANDS_SCOPE = "commands";

  private SlackApp() {}

  /** The scopes of the bot's token: what the methods and the command need, and nothing more. */
  public static SortedSet<String> scopes() {
    SortedSet<String> scopes = new TreeSet<>(List.of(COMMANDS_SCOPE));
    Arrays.stream(SlackMethod.values()).forEach(method -> scopes.addAll(method.scopes()));
    return scopes;
  }

  /**
   * The app's manifest, in which Slack describes an app.
   *
   * @param starter where Slack reaches the starter; https, without a slash at its end
   * @param language of what people read in Slack
   */
  public static SequencedMap<String, Object> manifest(String starter, Locale language) {
    Messages texts = Messages.of(SlackApp.class, language);
    Map<String, Object> command = new LinkedHashMap<>();
    command.put("command", COMMAND);
    command.put("url", starter + COMMANDS);
    command.put("description", texts.text("command"));
    command.put("usage_hint", texts.text("usage"));
    Map<String, Object> features = new LinkedHashMap<>();
    features.put("bot_user", Map.of("display_name", NAME));
    features.put("slash_commands", List.of(command));
    Map<String, Object> interactivity = new LinkedHashMap<>();
    interactivity.put("is_enabled", true);
    interactivity.put("request_url", starter + INTERACTIVITY);
    Map<String, Object> settings = new LinkedHashMap<>();
    settings.put("interactivity", interactivity);
    settings.put("socket_mode_enabled", false);
    // A token that expires would have to be renewed by the app.
    settings.put("token_rotation_enabled", false);
    Map<String, Object> information = new LinkedHashMap<>();
    information.put("name", NAME);
    information.put("description", texts.text("app"));
    SequencedMap<String, Object> manifest = new LinkedHashMap<>();
    manifest.put("display_information", information);
    manifest.put("features", features);
    manifest.put("oauth_config", Map.of("scopes", Map.of("bot", List.copyOf(scopes()))));
    manifest.put("settings", settings);
    return manifest;
  }
}
