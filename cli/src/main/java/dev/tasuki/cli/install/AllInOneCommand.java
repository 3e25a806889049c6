package dev.tasuki.cli.install;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.settings.SettingsFile;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.ConfigurationWatch;
import dev.tasuki.configuration.FileState;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.ClassArchive;
import dev.tasuki.configuration.installation.HeapTrimmer;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.problem.ErrorText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "server",
    description = {
      "Runs a worker, the starter and, with temporal.database, Temporal as one service.",
      "It restarts a part that ends, and the worker and the starter when tasuki.yml needs that."
    })
public final class AllInOneCommand extends ConfiguredCommand {
  private static final Duration ROUND = Duration.ofSeconds(1);

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "Runs init --from whenever this file changes. The Helm chart uses it.")
  Optional<Path> from = Optional.empty();

  @Option(names = "--user", paramLabel = "NAME", description = "With --from, the first member.")
  String user = "admin";

  @Override
  public ExitCode execute() throws IOException, InterruptedException {
    Path file = found().orElseThrow(() -> wrongUsage("cli.server.no-settings"));
    TasukiConfiguration first = terminal().configuration(file);
    Optional<Path> database = first.temporal().database();
    Path folder = database.or(() -> first.evidence().folder()).orElse(file).resolveSibling("");
    ServerParts parts = new ServerParts(this, file, folder, database.isPresent());
    SecretFile.folder(folder);
    try (FileChannel lock =
            FileChannel.open(
                folder.resolve("server.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        parts) {
      if (lock.tryLock() == null) {
        throw new CliException(ExitCode.NO, text("cli.server.running", file));
      }
      parts.check(first, List.of());
      InForce inForce = watched(file, first);
      parts.start(first);
      ClassArchive.confirm();
      HeapTrimmer.begin();
      while (true) {
        inForce = serve(parts, file, inForce);
      }
    }
  }

  /**
   * The watch is made before the parts start, so that it sees a file that is replaced meanwhile.
   */
  private record InForce(TasukiConfiguration settings, ConfigurationWatch watch) {}

  private InForce watched(Path file, TasukiConfiguration settings) {
    return new InForce(
        settings,
        new ConfigurationWatch(
            file, terminal().environment(), settings.live(), terminal().clock()));
  }

  /**
   * Keeps the parts running until they have been restarted with other settings, and returns those.
   */
  private InForce serve(ServerParts parts, Path file, InForce inForce)
      throws IOException, InterruptedException {
    TasukiConfiguration settings = inForce.settings();
    terminal().complain(text("cli.server.ready", settings.links().starter()));
    Optional<GeneratedSettings> generated =
        from.map(source -> new GeneratedSettings(source, new SettingsFile(file, this), user));
    String tried = "";
    while (true) {
      Thread.sleep(ROUND);
      if (generated.isPresent()) {
        generated.get().follow();
      }
      inForce.watch().look();
      parts.restartCrashed();
      FileState state = settings.live().state();
      // A change that has failed is tried again when the file is saved again.
      String saved = state.inForce() + " " + file.toFile().lastModified();
      if (state.refused().isPresent() || state.needsRestart().isEmpty() || saved.equals(tried)) {
        continue;
      }
      tried = saved;
      Optional<InForce> next =
          ConfigurationReader.read(file, terminal().environment())
              .configuration()
              .filter(read -> read.live().state().inForce().equals(state.inForce()))
              .map(read -> watched(file, read));
      if (next.isPresent() && restarted(parts, settings, next.get().settings())) {
        return next.get();
      }
    }
  }

  /** Returns false if the parts go on with their present settings. */
  private boolean restarted(
      ServerParts parts, TasukiConfiguration present, TasukiConfiguration next)
      throws IOException, InterruptedException {
    if (leavesRunsBehind(present.temporal(), next.temporal())) {
      if (from.isPresent()) {
        // The chart moves to another Temporal this way: Kubernetes starts the container again.
        throw new CliException(ExitCode.NO, text("cli.server.other-temporal"));
      }
      terminal().complain(text("cli.server.other-temporal"));
      return false;
    }
    try {
      parts.check(next, ServerPort.all(present));
    } catch (CliException | RunbookException e) {
      reportNotApplied(e);
      return false;
    }
    terminal()
        .complain(
            text(
                "cli.server.restarting", String.join(", ", present.live().state().needsRestart())));
    try {
      parts.start(next);
      return true;
    } catch (CliException | RunbookException e) {
      reportNotApplied(e);
      parts.restore(present);
      return false;
    }
  }

  private static boolean leavesRunsBehind(TemporalSettings present, TemporalSettings next) {
    return !present.database().equals(next.database())
        || (present.database().isPresent() && !present.namespace().equals(next.namespace()));
  }

  private void reportNotApplied(RuntimeException failure) {
    String reason =
        failure instanceof RunbookException known
            ? ErrorText.of(known, terminal().language())
            : String.valueOf(failure.getMessage());
    terminal().complain(text("cli.server.not-applied", reason));
  }
}
