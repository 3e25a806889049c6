package dev.tasuki.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.cli.settings.InstallationKeys;
import dev.tasuki.cli.settings.SettingsFile;
import dev.tasuki.configuration.secret.SecretReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Generates tasuki.yml for an evaluation install of the Helm chart, from the chart's settings and
 * the state on the volume.
 */
final class GeneratedSettings {
  private final Path source;
  private final SettingsFile settings;
  private final String member;
  private String seen = "";

  GeneratedSettings(Path source, SettingsFile settings, String member) {
    this.source = source;
    this.settings = settings;
    this.member = member;
  }

  String text() throws IOException {
    FirstSecrets secrets = FirstSecrets.beside(settings.file(), settings.command().terminal());
    // The chart names this file, because it cannot render a random token that stays the same.
    var _ = secrets.token("alerts.main");
    JsonNode earlier =
        new EditedYaml(Files.exists(settings.file()) ? Files.readString(settings.file()) : "")
            .tree();
    String keyless =
        settings.edited(
            SettingsFile.GENERATED + Files.readString(source), seed -> withTimeOf(earlier, seed));
    String keyed = settings.edited(keyless, secrets.entries(keyless, member));
    Path token = secrets.folder().resolve(SlackConnectCommand.BOT_TOKEN);
    // Release 0.4.0 wrote the absolute path.
    List<String> connected =
        List.of(SecretReference.writtenIn(settings.file(), token), "file:" + token);
    return connected.contains(earlier.at("/slack/bot-token").asText())
        ? settings.edited(keyed, fresh -> withSlackOf(earlier, fresh))
        : keyed;
  }

  /** Writes the file again if its source has changed. One with an error leaves it as it is. */
  void follow() throws IOException {
    String now = Files.readString(source);
    if (now.equals(seen)) {
      return;
    }
    seen = now;
    try {
      settings.write(text());
    } catch (CliException e) {
      TerminalCommand command = settings.command();
      command
          .terminal()
          .complain(command.text("cli.server.refused", source, String.valueOf(e.getMessage())));
    }
  }

  /** Replays depend on this time, so a source with keys of its own must not get a new one. */
  private static EditedYaml withTimeOf(JsonNode earlier, EditedYaml seed) {
    JsonNode time = earlier.at("/keys/history/required-from");
    return time.isTextual() && seed.has(List.of("keys", "verifying"))
        ? seed.putIfAbsent(InstallationKeys.REQUIRED_FROM, time.asText())
        : seed;
  }

  /** What {@code tasuki slack connect} has added. The chart's values count over it. */
  private static EditedYaml withSlackOf(JsonNode earlier, EditedYaml fresh) {
    EditedYaml all = fresh;
    for (String key : List.of("api", "channel", "team", "bot-token", "app-token")) {
      if (earlier.path("slack").has(key)) {
        all = all.putIfAbsent(List.of("slack", key), earlier.path("slack").path(key).asText());
      }
    }
    for (Map.Entry<String, JsonNode> one : earlier.at("/people/members").properties()) {
      if (one.getValue().has("slack-user") && all.has(List.of("people", "members", one.getKey()))) {
        all =
            all.putIfAbsent(
                List.of("people", "members", one.getKey(), "slack-user"),
                one.getValue().get("slack-user").asText());
      }
    }
    return all;
  }
}
