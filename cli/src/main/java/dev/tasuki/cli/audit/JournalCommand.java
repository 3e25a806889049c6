package dev.tasuki.cli.audit;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** A command that reads the journal's store itself, without starter or Temporal. */
abstract class JournalCommand extends ConfiguredCommand {
  @Option(
      names = "--journal",
      paramLabel = "FOLDER",
      description = "The folder of a journal or its copy, instead of the one in tasuki.yml.")
  Optional<Path> journal = Optional.empty();

  @ParentCommand @Nullable Object parent;

  /** The configuration is absent where a folder was named. */
  abstract ExitCode read(JournalStore store, Optional<TasukiConfiguration> configuration)
      throws IOException;

  @Override
  public final ExitCode execute() {
    if (parent instanceof JournalCommand audit) {
      journal = journal.or(() -> audit.journal);
      config = config == null ? audit.config : config;
    }
    // The clients of the stores would complain that the command line keeps no log.
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    Optional<TasukiConfiguration> configuration =
        journal.isPresent() ? Optional.empty() : found().map(terminal()::configuration);
    JournalSettings.Location location =
        configuration
            .flatMap(TasukiConfiguration::journal)
            .map(JournalSettings::location)
            .or(() -> journal.map(JournalSettings.InFolder::new))
            .orElseThrow(() -> wrongUsage("cli.audit.nowhere"));
    try (JournalStore store = Journals.store(location, Secrets.of(terminal().environment()))) {
      return read(store, configuration);
    } catch (IOException | UncheckedIOException e) {
      throw new RunbookException(RunbookError.JOURNAL_UNREACHABLE, Text.of("journal.unread", e), e);
    }
  }

  /** The journal of the other side of a failover, if one is named. The caller closes it. */
  final Optional<JournalStore> otherJournal(
      Optional<Path> folder, Optional<TasukiConfiguration> configuration) {
    return folder
        .<JournalStore>map(JournalFolder::new)
        .or(() ->
            configuration.flatMap(
                it -> Journals.otherStore(it, Secrets.of(terminal().environment()))));
  }

  /** A number alone would be a guess: the journal has the incidents of many years. */
  final String wholeIncident(String written) {
    return IncidentIds.whole(written)
        .orElseThrow(() ->
            new CliException(
                ExitCode.WRONG_USAGE, text("cli.audit.incident", JournalEntry.line(written))));
  }

  /** The given public keys, or else those of the tasuki.yml that the command finds. */
  static List<String> trusted(List<String> given, ConfiguredCommand command) {
    return given.isEmpty() ? keysOf(command.found().map(command.terminal()::configuration)) : given;
  }

  static List<String> keysOf(Optional<TasukiConfiguration> configuration) {
    return configuration
        .flatMap(TasukiConfiguration::journal)
        .map(settings -> List.copyOf(settings.verifying().values()))
        .orElse(List.of());
  }
}
