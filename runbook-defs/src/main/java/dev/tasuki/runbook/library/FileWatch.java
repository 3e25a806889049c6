package dev.tasuki.runbook.library;

import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.FolderOnDisk;
import dev.tasuki.values.yaml.PackedFolder;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Notices that a YAML file, or a script or folder that one names, was written, made or removed. */
public final class FileWatch {
  /** The system property by which {@code tasuki up} has its starter follow the folders. */
  public static final String RELOAD = "tasuki.reload-runbooks";

  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final int DEEPEST = 5;

  private final List<Path> roots;
  private SortedMap<Path, FileTime> known;

  /** The YAML files as they were when {@link #scripts} was collected from them. */
  private Map<Path, FileTime> searched = Map.of();

  private List<Path> scripts = List.of();

  /**
   * Watches from now on.
   *
   * @param paths folders, or files whose folder is watched
   */
  public FileWatch(List<Path> paths) throws IOException {
    this.roots =
        paths.stream()
            .map(Path::toAbsolutePath)
            .map(path -> Files.isDirectory(path) ? path : path.resolveSibling(""))
            .filter(Files::isDirectory)
            .distinct()
            .toList();
    this.known = look();
  }

  /** Waits for the first change since the last; nothing when this thread is interrupted. */
  public Optional<Path> await() throws IOException {
    while (true) {
      Optional<Path> changed = changed();
      if (changed.isPresent()) {
        return changed;
      }
      try {
        Thread.sleep(PAUSE);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.empty();
      }
    }
  }

  /** A file that changed since the last look. */
  public Optional<Path> changed() throws IOException {
    SortedMap<Path, FileTime> now = look();
    SortedMap<Path, FileTime> before = known;
    known = now;
    return Stream.concat(now.keySet().stream(), before.keySet().stream())
        .filter(path ->
            !Optional.ofNullable(now.get(path)).equals(Optional.ofNullable(before.get(path))))
        .findFirst();
  }

  private SortedMap<Path, FileTime> look() throws IOException {
    SortedMap<Path, FileTime> files = yamlFiles();
    if (!files.equals(searched)) {
      searched = Map.copyOf(files);
      scripts = scriptsOf(files.keySet());
    }
    for (Path script : withFolders(scripts)) {
      // The time is zero while the file is missing.
      files.put(script, FileTime.fromMillis(script.toFile().lastModified()));
    }
    return files;
  }

  private static List<Path> withFolders(List<Path> named) throws IOException {
    List<Path> files = new ArrayList<>(named);
    for (Path one : named) {
      try {
        if (PackedFolder.isPath(one.toString())) {
          files.addAll(new FolderOnDisk(one.resolveSibling("").toRealPath()).files());
        }
      } catch (FileSystemException unreadable) {
        // The files count as removed, and whoever loads the runbook reports the reason.
      }
    }
    return files;
  }

  private static List<Path> scriptsOf(Set<Path> files) {
    // Whoever loads the files reports their problems.
    List<SourceText> sources =
        files.stream()
            .flatMap(file -> SourceText.read(file, new Problems()).stream())
            .filter(RunbookFolders::isOfTheLanguage)
            .toList();
    return NamedScripts.in(sources).stream()
        .map(script -> Path.of(script.by().file()).resolveSibling(script.path()))
        .toList();
  }

  private SortedMap<Path, FileTime> yamlFiles() throws IOException {
    SortedMap<Path, FileTime> files = new TreeMap<>();
    for (Path root : roots) {
      try (Stream<Path> found = Files.walk(root, DEEPEST)) {
        for (Path file : found.filter(RunbookFolders::isYaml).toList()) {
          files.put(file, Files.getLastModifiedTime(file));
        }
      } catch (NoSuchFileException goneMeanwhile) {
        // Editors replace files; what is missing now counts as a change, and again when it is back.
      } catch (UncheckedIOException e) {
        if (!(e.getCause() instanceof NoSuchFileException)) {
          throw e.getCause();
        }
      }
    }
    return files;
  }
}
