package dev.tasuki.e2e.matrix;

import dev.tasuki.configuration.installation.ClassArchive;
import dev.tasuki.configuration.installation.Release;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;

/**
 * The classes of a {@link MatrixWorker}, and the archive of them, by which one starts more quickly.
 */
final class WorkerClasses {
  private static final String STARTER = "/starter/target/";

  private final List<String> path;
  private final Path archive;

  private WorkerClasses(List<String> path, Path archive) {
    this.path = path;
    this.archive = archive;
  }

  /** Ours without the starter, whose parts a worker would take for its own. */
  static WorkerClasses ofThisJvm(Path home) {
    Path target = home.resolve("tests/e2e/target");
    Path jar = target.resolve("e2e-" + Release.VERSION + "-tests.jar");
    Path folder = target.resolve("test-classes");
    String all =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    List<String> path =
        Arrays.stream(all.split(File.pathSeparator))
            .filter(entry -> !entry.contains(STARTER))
            .map(Path::of)
            // Java archives no classes of folders.
            .map(entry -> entry.equals(folder) && Files.exists(jar) ? jar : entry)
            .filter(Files::exists)
            .map(Path::toString)
            .toList();
    return new WorkerClasses(path, target.resolve("matrix-worker.jsa"));
  }

  String path() {
    return String.join(File.pathSeparator, path);
  }

  List<String> archiving() {
    return ClassArchive.options(archive, path);
  }

  /**
   * Has the archive made where it is missing, once for all JVMs of the build. A worker that finds
   * none takes four times as long to start, and leaves none when it is killed.
   *
   * @param worker starts a worker, lets it work, and ends it in order
   */
  void archiveOnce(Runnable worker) {
    Path lock = archive.resolveSibling(archive.getFileName() + ".lock");
    try (FileChannel file =
            FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = file.lock()) {
      if (!ClassArchive.isOf(archive, path)) {
        worker.run();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot lock " + lock, e);
    }
  }
}
