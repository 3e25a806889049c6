package dev.tasuki.cli.local;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.TerminalCommand;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
  Optional<RunFolder> takeUnfinished(Invocation invocation, boolean continues) throws IOException {
    try (FileChannel _ = locked()) {
      for (Path folder : unfinished()) {
        Optional<SavedRun> saved = RunFolder.saved(folder, command);
        if (saved.isPresent() && !invocation.repeats(saved.get().invocation())) {
          continue;
        }
        Optional<RunFolder> taken = RunFolder.take(folder, command);
        if (saved.isPresent() && continues) {
          return Optional.of(
              taken.orElseThrow(
                  () -> new CliException(ExitCode.NO, command.text("local.in-use", folder))));
        }
        if (taken.isPresent()) {
          taken.get().discard();
          taken.get().close();
        }
      }
      return Optional.empty();
    }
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
    List<SavedRun> others = new ArrayList<>();
    for (Path folder : run.invocation().executes() ? unfinished() : List.<Path>of()) {
      RunFolder.saved(folder, command)
          .filter(other -> other.invocation().executes())
          .filter(other -> other.target().identity().equals(run.target().identity()))
          .ifPresent(others::add);
    }
    for (SavedRun other : others) {
      if (other.runbook().equals(run.runbook())) {
        throw new CliException(
            ExitCode.NO,
            command.text(
                "local.unfinished",
                other.runbook(),
                other.invocation().commandLine(Path.of(run.directory()))));
      }
    }
    return others;
  }

  /** From here on, the same command finds the run. */
  void commit(RunFolder folder, SavedRun run) throws IOException {
    try (FileChannel _ = locked()) {
      var _ = beside(run);
      folder.save(run);
    }
  }

  private List<Path> unfinished() throws IOException {
    try (Stream<Path> all = Files.list(path)) {
      return all.filter(one -> RUN_FOLDER.matcher(String.valueOf(one.getFileName())).matches())
          .filter(one -> !RunFolder.hasEnded(one))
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
