package dev.tasuki.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ShellWord;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.cli.settings.InstallationKeys;
import dev.tasuki.cli.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Adds the missing keys to the values of the Helm chart, which makes the stores itself. */
record ChartSetup(SetupCommand command, Path file) {
  /** What the chart's examples have in place of a public key. Nobody has a private half. */
  private static final String STARTER_EXAMPLE =
      "MCowBQYDK2VwAyEAStarterKeyThatTasukiSetupReplacesAAAAAAAAAA=";

  private static final String JOURNAL_EXAMPLE =
      "MCowBQYDK2VwAyEAJournalKeyThatTasukiSetupReplacesAAAAAAAAAA=";

  void run() throws IOException {
    String before = Files.readString(file);
    JsonNode config = configOf(before);
    InstallationKeys keys =
        new InstallationKeys(
            file.resolveSibling("secrets"),
            key -> "file:/run/secrets/%s/%s".formatted(secretOf(key), key.getFileName()));
    String text = before;
    if (text.contains(STARTER_EXAMPLE)) {
      text = text.replace(STARTER_EXAMPLE, keys.publicKey(InstallationKeys.STARTER));
      keys.historyKey();
    }
    if (text.contains(JOURNAL_EXAMPLE)) {
      text = text.replace(JOURNAL_EXAMPLE, keys.publicKey(InstallationKeys.JOURNAL));
    }
    keys.complete(config, command.terminal().clock().instant());
    text =
        new SettingsFile(file, command)
            .edited(text, values -> withMounts(keys.addTo(values, "config"), keys.files()));
    if (text.equals(before)) {
      command.tell("cli.setup.key.there", file);
      return;
    }
    Files.writeString(file, text);
    command.tellAdded(keys, file);
    command.tell("cli.setup.values.next");
    for (Path key : keys.files().values()) {
      command
          .terminal()
          .print(
              "  kubectl --namespace tasuki create secret generic %s --from-file=%s\n"
                  .formatted(secretOf(key), ShellWord.of(key.toString())));
    }
  }

  /** Keys would turn the trial into an installation without a Temporal. */
  private JsonNode configOf(String values) {
    JsonNode config;
    try {
      config = new EditedYaml(values).tree().path("config");
    } catch (YamlEngineException e) {
      throw new CliException(ExitCode.NO, command.text("cli.setup.values.invalid", file), e);
    }
    if (config.path("temporal").isEmpty()) {
      throw new CliException(ExitCode.NO, command.text("cli.setup.values.trial", file));
    }
    return config;
  }

  private static EditedYaml withMounts(EditedYaml values, Map<String, Path> keys) {
    EditedYaml all = values;
    for (Map.Entry<String, Path> key : keys.entrySet()) {
      String pods = key.getKey().equals(InstallationKeys.STARTER) ? "starter" : "pods";
      all = all.add(List.of(pods, "secrets"), secretOf(key.getValue()));
    }
    return all;
  }

  private static String secretOf(Path key) {
    String kind = String.valueOf(key.getFileName()).replace(".key", "");
    return "tasuki-" + (kind.equals(InstallationKeys.STARTER) ? "signing" : kind);
  }
}
