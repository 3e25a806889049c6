package dev.tasuki.e2e;

import com.google.common.collect.Streams;
import com.google.common.io.Files;
import java.io.File;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Lists a store that Tasuki is writing to. {@code Files.walk} fails if a file is renamed meanwhile.
 */
public final class StoredFiles {
  private StoredFiles() {}

  /** The finished files below this folder. */
  public static Stream<Path> in(Path folder) {
    return Streams.stream(Files.fileTraverser().breadthFirst(folder.toFile()))
        .filter(file -> file.isFile() && !file.getName().endsWith(".part"))
        .map(File::toPath);
  }
}
