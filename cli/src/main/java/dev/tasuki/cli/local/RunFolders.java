package dev.tasuki.cli.local;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.runs.terminal.TerminalText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder that has one {@link RunFolder} for each run. Its lock orders commands that begin. */
final class RunFolders {
  private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-");
  private static final Pattern RUN_FOLDER = Pattern.compile("run-\\d{8}-\\d{6}-\\d+");

  private final Path path;
  private final TerminalCommand command;

  RunFolders(Path path, TerminalCommand command) {
    this.path = path.toAbsolutePath().normalize();
    this.command = command;
  }

  Path path() {
    return path;
  }

  /**
   * Takes the unfinished run of this command. It also removes the folders of commands that were
   * killed before they had started anything.
   *
   * @param continues if not, that run is removed
   */
  Optional<RunFolder> takeUnfinished(TypedProject project, boolean continues) throws IOException {
    try (FileChannel _ = locked()) {
      SortedMap<TypedProject.Match, Path> candidates = new TreeMap<>();
      for (Path folder : unfinished()) {
        Optional<TypedProject.Match> match = RunFolder.saved(folder, command).map(project::match);
        if (match.isEmpty() || (!continues && match.get() == TypedProject.Match.SAME)) {
          removeUnlessInUse(folder);
        } else if (continues && match.get() != TypedProject.Match.OTHER) {
          candidates.putIfAbsent(match.get(), folder);
        }
      }
      if (candidates.isEmpty()) {
        return Optional.empty();
      }
      Path closest = candidates.firstEntry().getValue();
      return Optional.of(RunFolder.take(closest, command).orElseThrow(() -> inUse(closest)));
    }
  }

  private void removeUnlessInUse(Path folder) throws IOException {
    Optional<RunFolder> taken = RunFolder.take(folder, command);
    if (taken.isPresent()) {
      taken.get().discard();
      taken.get().close();
    }
  }

  /** The last run of this command that has ended. A damaged record prevents no new run. */
  Optional<FinishedRun> lastFinished(TypedProject project) throws IOException {
    if (!project.invocation().executes()) {
      return Optional.empty();
    }
    for (Path folder : folders(RunFolder::hasEnded).reversed()) {
      try {
        if (RunFolder.saved(folder, command)
            .map(project::match)
            .equals(Optional.of(TypedProject.Match.SAME))) {
          return Optional.of(RunFolder.finished(folder));
        }
      } catch (CliException | IllegalArgumentException | IOException e) {
        command.terminal().complain(command.text("local.ended.unreadable", folder));
      }
    }
    return Optional.empty();
  }

  RunFolder create() throws IOException {
    try (FileChannel _ = locked()) {
      Terminal terminal = command.terminal();
      String stamp = STAMP.format(terminal.clock().instant().atZone(terminal.zone()));
      return RunFolder.take(Files.createTempDirectory(path, "run-" + stamp), command).orElseThrow();
    }
  }

  /**
   * Returns the other unfinished executions on the target of this one.
   *
   * @throws CliException if one is of the same runbook, since its last change may be unknown
   */
  List<SavedRun> beside(SavedRun run) throws IOException {
    try (FileChannel _ = locked()) {
      return othersOnTarget(run);
    }
  }

  private List<SavedRun> othersOnTarget(SavedRun run) throws IOException {
    List<SavedRun> others = new ArrayList<>();
    for (Path folder : run.invocation().executes() ? unfinished() : List.<Path>of()) {
      Optional<SavedRun> other =
          RunFolder.saved(folder, command)
              .filter(it -> it.invocation().executes())
              .filter(it -> it.target().identity().equals(run.target().identity()));
      if (other.isPresent() && other.get().runbook().equals(run.runbook())) {
        throw RunFolder.isInUse(folder) ? inUse(folder) : blocked(run, other.get());
      }
      other.ifPresent(others::add);
    }
    return others;
  }

  private CliException inUse(Path folder) {
    return new CliException(ExitCode.NO, command.text("local.in-use", folder));
  }

  private CliException blocked(SavedRun run, SavedRun other) {
    String line = other.invocation().commandLine(Path.of(run.directory()));
    return new CliException(
        ExitCode.NO,
        other.invocation().file().equals(run.invocation().file())
            ? command.text("local.unfinished", other.runbook(), line)
            : command.text(
                "local.unfinished.elsewhere",
                other.runbook(),
                TerminalText.line(other.directory()),
                other.invocation().commandLine(Path.of(other.directory()))));
  }

  /** From here on, the same command finds the run. */
  void commit(RunFolder folder, SavedRun run) throws IOException {
    try (FileChannel _ = locked()) {
      var _ = othersOnTarget(run);
      folder.save(run);
    }
  }

  private List<Path> unfinished() throws IOException {
    return folders(one -> !RunFolder.hasEnded(one));
  }

  private List<Path> folders(Predicate<Path> wanted) throws IOException {
    try (Stream<Path> all = Files.list(path)) {
      return all.filter(one -> RUN_FOLDER.matcher(String.valueOf(one.getFileName())).matches())
          .filter(wanted)
          .sorted()
          .toList();
    }
  }

  private FileChannel locked() throws IOException {
    SecretFile.folder(path);
    FileChannel channel =
        FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      var _ = channel.lock();
      return channel;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }
}
