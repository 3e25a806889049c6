package dev.tasuki.cli.author;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.OutputCommand;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.KeptRunbooks;
import dev.tasuki.protocol.doctor.RunbooksCheckup;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.input.UnknownActions;
import dev.tasuki.runbook.library.LeftOutRunbooks;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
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
          "The tasuki.yml that names your runbooks and actions. Default: TASUKI_CONFIG, then ./tasuki.yml,"
              + " then only the shipped runbooks.")
  @Nullable Path config;

  private @Nullable TasukiConfiguration read;

  /** Loads the library. Files with errors are reported and skipped. */
  public final Library library() {
    Library library = configuration().map(this::load).orElseGet(Library::shipped);
    RunbooksCheckup.findings(library, terminal().language())
        .forEach(file -> terminal().complain(TerminalText.line(file.line())));
    return library;
  }

  private Library load(TasukiConfiguration configuration) {
    return KeptRunbooks.library(configuration, Secrets.of(terminal().environment()));
  }

  /** Warns of plug-ins and workflows that {@link #catalogue} leaves out. */
  final void reportUnusableActions() {
    for (Problem problem : catalogue().refused().problems()) {
      terminal()
          .complain(
              problem.place().file() + ": " + UnknownActions.withHint(problem).in(language()));
    }
  }

  /** The runbook of that id; else the command ends, naming the nearest one. */
  public final CheckedRunbook known(Library library, String runbook) {
    if (library.unlisted().contains(runbook)) {
      throw new CliException(
          ExitCode.WRONG_USAGE, Text.of("runbook.unlisted", runbook).in(terminal().language()));
    }
    Problem cause = library.unsound().get(runbook);
    if (cause != null) {
      throw new CliException(
          ExitCode.WRONG_USAGE, LeftOutRunbooks.why(runbook, cause).in(language()));
    }
    return library
        .find(runbook)
        .orElseThrow(() ->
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
    if (read == null) {
      read = configurationFile().map(terminal()::configuration).orElse(null);
    }
    return Optional.ofNullable(read);
  }

  /** The shipped actions, and the plug-ins and workflows of the configuration. */
  public final Catalogue catalogue() {
    return Library.catalogueOf(configuration());
  }

  public final Optional<Path> configurationFile() {
    return terminal().configurationFile(Optional.ofNullable(config));
  }
}
