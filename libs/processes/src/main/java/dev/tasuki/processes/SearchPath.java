package dev.tasuki.processes;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Finds programs in folders, named as in {@code PATH}. */
public final class SearchPath {
  private SearchPath() {}

  /** The first of that name. */
  public static Optional<Path> find(String folders, String program) {
    return all(folders, program).stream().findFirst();
  }

  /** All of that name, in the order of the folders. */
  public static List<Path> all(String folders, String program) {
    return Arrays.stream(folders.split(File.pathSeparator))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> Path.of(entry).resolve(program))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .distinct()
        .toList();
  }
}
