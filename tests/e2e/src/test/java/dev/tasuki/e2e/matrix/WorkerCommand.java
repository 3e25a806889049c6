package dev.tasuki.e2e.matrix;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.process.Application;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts a {@link MatrixWorker} as a sandbox starts its worker. The tests' classes come last on the
 * class path, so both use the same class archive.
 */
final class WorkerCommand {
  private static final Path TARGET = TestingTasuki.home().resolve("tests/e2e/target");

  private WorkerCommand() {}

  static List<String> of(Application.Place place, List<String> options) {
    List<String> command = new ArrayList<>(Application.WORKER.describe(place, false).command());
    int path = command.indexOf("-cp") + 1;
    command.set(path, command.get(path) + File.pathSeparator + TARGET.resolve("test-classes"));
    command.set(command.indexOf(Program.WORKER.mainClass()), MatrixWorker.class.getName());
    command.addAll(path - 1, options);
    return command;
  }

  /**
   * Has a sandbox leave the archive if it is missing, once for all JVMs of the build. A worker that
   * finds none takes four times as long to start, and leaves none when it is killed.
   */
  static void ensureArchive(Path folder) {
    Path lock = TARGET.resolve("worker-archive.lock");
    try (FileChannel file =
            FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = file.lock()) {
      if (!Installation.at(TestingTasuki.home()).archived(Program.WORKER, System.getenv())) {
        try (Sandbox sandbox = TestingTasuki.prepare(folder)) {
          sandbox.startAsProcess(Application.WORKER);
          sandbox.startStarter();
          Recovery recovery = Recovery.ofSomeNode(sandbox);
          var _ = recovery.awaitEnd(recovery.begin());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot lock " + lock, e);
    }
  }
}
