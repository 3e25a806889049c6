package dev.tasuki.sandbox;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** An empty folder that belongs to one sandbox until that closes it, or its process ends. */
final class ClaimedFolder implements AutoCloseable {
  /**
   * Written before anything else, so that a start that was cut short is known again, and locked
   * while the sandbox is there.
   */
  private static final String MARK = ".sandbox";

  private static final int MOST = 100;

  /** A file lock is the whole process's, and would end with a second channel of the same file. */
  private static final Set<Path> OF_THIS_PROCESS = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final FileChannel lock;

  private ClaimedFolder(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  /**
   * The folder itself; if a running sandbox has it, the first of {@code FOLDER-2}, {@code FOLDER-3}
   * … that none has. What was there of an older sandbox is deleted.
   *
   * @throws RunbookException with {@link RunbookError#USAGE_WRONG} when it holds something else
   */
  static ClaimedFolder claim(Path folder) {
    Path wished = folder.toAbsolutePath().normalize();
    try {
      for (int number = 1; number <= MOST; number++) {
        Path next =
            number == 1 ? wished : wished.resolveSibling(wished.getFileName() + "-" + number);
        Optional<ClaimedFolder> claimed = claimOnly(next);
        if (claimed.isPresent()) {
          claimed.get().empty();
          return claimed.get();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot make the folder " + wished, e);
    }
    throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("folder.used", wished, MOST - 1));
  }

  /** Empty if another sandbox has it. */
  private static Optional<ClaimedFolder> claimOnly(Path folder) throws IOException {
    if (Files.exists(folder) && !ours(folder) && !isEmpty(folder)) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("folder.foreign", folder));
    }
    if (!OF_THIS_PROCESS.add(folder)) {
      return Optional.empty();
    }
    Files.createDirectories(folder);
    FileChannel lock =
        FileChannel.open(folder.resolve(MARK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      lock.close();
      OF_THIS_PROCESS.remove(folder);
      return Optional.empty();
    }
    lock.write(
        ByteBuffer.wrap(
            "This folder is made anew by each sandbox.\n".getBytes(StandardCharsets.UTF_8)));
    return Optional.of(new ClaimedFolder(folder, lock));
  }

  Path path() {
    return path;
  }

  /** Leaves everything as it is, to whoever is next. */
  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot give back " + path, e);
    } finally {
      OF_THIS_PROCESS.remove(path);
    }
  }

  private static boolean ours(Path folder) throws IOException {
    Path configuration = folder.resolve("tasuki.yml");
    return Files.exists(folder.resolve(MARK))
        || (Files.exists(configuration)
            && Files.readString(configuration).startsWith(StateFolder.MADE));
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.findAny().isEmpty();
    }
  }

  /** Deletes everything except the marker file, so that an interrupted start can be retried. */
  private void empty() throws IOException {
    List<Path> deepestFirst;
    try (Stream<Path> files = Files.walk(path)) {
      deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path file : deepestFirst) {
      if (!file.equals(path) && !file.equals(path.resolve(MARK))) {
        Files.delete(file);
      }
    }
  }
}
