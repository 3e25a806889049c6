package dev.tasuki.cli.author;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.OutputCommand;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.doctor.RunbooksCheckup;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command about runbooks as they stand in files here; needs neither starter nor Temporal. */
public abstract class LibraryCommand extends OutputCommand {

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "The tasuki.yml that names your runbooks. Default: TASUKI_CONFIG, then ./tasuki.yml,"
              + " then only the shipped runbooks.")
  @Nullable Path config;

  /** Loads the library. Files with errors are reported and skipped. */
  public final Library library() {
    Optional<TasukiConfiguration> configuration = configuration();
    Library library =
        configuration
            .map(named -> Library.load(named, StandardCatalogue.get()))
            .orElseGet(() -> Library.load(List.of(), StandardCatalogue.get()));
    RunbooksCheckup.findings(library, terminal().language())
        .forEach(file -> terminal().complain(TerminalText.line(file.line())));
    return library;
  }

  /** The runbook of that id; else the command ends, naming the nearest one. */
  public final CheckedRunbook known(Library library, String runbook) {
    if (library.unlisted().contains(runbook)) {
      throw new CliException(
          ExitCode.WRONG_USAGE, Text.of("runbook.unlisted", runbook).in(terminal().language()));
    }
    return library
        .find(runbook)
        .orElseThrow(
            () ->
                new CliException(
                    ExitCode.WRONG_USAGE,
                    NearestName.of(runbook, library.runbooks().keySet())
                        .map(near -> text("cli.runbook.near", runbook, near))
                        .orElseGet(() -> text("cli.runbook.unknown", runbook))));
  }

  /** The configured folders of runbooks. */
  final List<Path> folders() {
    return configuration().map(TasukiConfiguration::runbooks).orElse(List.of());
  }

  /** The tasuki.yml that is meant; empty where there is none. */
  public final Optional<TasukiConfiguration> configuration() {
    return configurationFile().map(terminal()::configuration);
  }

  public final Optional<Path> configurationFile() {
    return terminal().configurationFile(Optional.ofNullable(config));
  }
}
