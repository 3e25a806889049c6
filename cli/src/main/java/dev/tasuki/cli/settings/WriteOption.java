package dev.tasuki.cli.settings;

import dev.tasuki.cli.ConfiguredCommand;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * Whether a command edits tasuki.yml. Scripts that were written for a release read the printed
 * lines and add them themselves, so away from a terminal it has to be asked for.
 */
public final class WriteOption {
  @Option(
      names = "--write",
      negatable = true,
      descriptionKey = "write-settings",
      description =
          "Edits tasuki.yml. This is the default at a terminal; otherwise the lines are printed.")
  Optional<Boolean> write = Optional.empty();

  /** False after {@code --no-write}. */
  public boolean isAllowed() {
    return write.orElse(true);
  }

  /** Empty if the lines are to be printed. */
  public Optional<SettingsFile> fileOf(ConfiguredCommand command) {
    if (write.orElse(false)) {
      SettingsFile settings = new SettingsFile(command.file(), command);
      if (settings.isGenerated()) {
        throw command.wrongUsage("cli.settings.generated", settings.file());
      }
      return Optional.of(settings);
    }
    if (write.isPresent() || !command.terminal().interactive()) {
      return Optional.empty();
    }
    return command
        .found()
        .map(file -> new SettingsFile(file, command))
        .filter(it -> it.isWritable() && !it.isGenerated());
  }
}
