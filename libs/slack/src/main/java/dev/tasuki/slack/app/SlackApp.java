package dev.tasuki.slack.app;

import dev.tasuki.configuration.policy.People;
import dev.tasuki.values.message.Text;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What Slack is told about Tasuki. */
public final class SlackApp {
  /** What users type in Slack. */
  public static final String COMMAND = "/runbook";

  /** Path of the starter to which Slack posts what users type. */
  public static final String COMMANDS = "/slack/commands";

  /** Path of the starter to which Slack posts clicks and forms. */
  public static final String INTERACTIVITY = "/slack/interactivity";

  /** Name of the shortcut "start a runbook about this" on a message. */
  public static final String ABOUT = "tasuki.about";

  private static final String NAME = "Tasuki";

  /** The scope for slash commands. No API method needs it. */
  private static final String COMMANDS_SCOPE = "commands";

  private SlackApp() {}

  /** The scopes of the bot's token: what the methods and the command need, and nothing more. */
  public static SortedSet<String> scopes(boolean userGroups) {
    SortedSet<String> scopes = new TreeSet<>(List.of(COMMANDS_SCOPE));
    Arrays.stream(SlackMethod.values())
        .filter(method -> userGroups || method != SlackMethod.USERGROUPS_LIST)
        .forEach(method -> scopes.addAll(method.scopes()));
    return scopes;
  }

  /**
   * The app's manifest, in which Slack describes an app.
   *
   * @param starter where Slack reaches the starter; https, without a slash at its end; absent for
   *     Socket Mode
   * @param userGroups whether a group of members names a user group of Slack
   * @param language of what users read in Slack
   */
  public static SequencedMap<String, Object> manifest(
      Optional<String> starter, boolean userGroups, Locale language) {
    Map<String, Object> command = new LinkedHashMap<>();
    command.put("command", COMMAND);
    starter.ifPresent(url -> command.put("url", url + COMMANDS));
    command.put("description", Text.of("chat.app.command").in(language));
    command.put("usage_hint", Text.of("chat.app.usage").in(language));
    Map<String, Object> features = new LinkedHashMap<>();
    features.put("bot_user", Map.of("display_name", NAME));
    features.put("slash_commands", List.of(command));
    features.put(
        "shortcuts",
        List.of(
            new TreeMap<>(
                Map.of(
                    "name",
                    Text.of("chat.app.shortcut").in(language),
                    "type",
                    "message",
                    "callback_id",
                    ABOUT,
                    "description",
                    Text.of("chat.app.shortcut.about").in(language)))));
    Map<String, Object> interactivity = new LinkedHashMap<>();
    interactivity.put("is_enabled", true);
    starter.ifPresent(url -> {
      interactivity.put("request_url", url + INTERACTIVITY);
      interactivity.put("message_menu_options_url", url + INTERACTIVITY);
    });
    Map<String, Object> settings = new LinkedHashMap<>();
    settings.put("interactivity", interactivity);
    settings.put("socket_mode_enabled", starter.isEmpty());
    // A token that expires would have to be renewed by the app.
    settings.put("token_rotation_enabled", false);
    Map<String, Object> information = new LinkedHashMap<>();
    information.put("name", NAME);
    information.put("description", Text.of("chat.app.app").in(language));
    SequencedMap<String, Object> manifest = new LinkedHashMap<>();
    manifest.put("display_information", information);
    manifest.put("features", features);
    manifest.put("oauth_config", Map.of("scopes", Map.of("bot", List.copyOf(scopes(userGroups)))));
    manifest.put("settings", settings);
    return manifest;
  }

  /** Whether any group takes members from a user group of Slack. */
  public static boolean usesGroups(People people) {
    return people.groups().values().stream().anyMatch(group -> group.slackGroup().isPresent());
  }
}
