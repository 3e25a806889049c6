package dev.tasuki.values.yaml;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The files in and below the folder of a source file, which it may name by a relative path. */
@FunctionalInterface
public interface FilesBeside {
  /** For a text that does not come from a folder. */
  FilesBeside NONE = among(Map.of(), "");

  /** The text of a file or of a {@link PackedFolder#pathOf folder}, or empty with a problem. */
  Optional<String> read(String path, Problems problems);

  /** Beside one of these texts, which are given by their paths. */
  static FilesBeside among(Map<String, String> texts, String file) {
    return (path, problems) ->
        Optional.ofNullable(texts.get(sibling(file, path)))
            .or(() -> refuse(path, Text.of("file.not-found", path), problems));
  }

  /** Resolves a path against the folder of a file. Both are written with slashes. */
  static String sibling(String file, String path) {
    return file.substring(0, file.lastIndexOf('/') + 1) + path;
  }

  /** Follows only links that stay inside the folder, as those of a mounted ConfigMap do. */
  static FilesBeside onDisk(Path file) {
    return (path, problems) -> {
      String named = PackedFolder.isPath(path) ? PackedFolder.folderAt(path) : path;
      try {
        Path folder = file.toAbsolutePath().resolveSibling("").toRealPath();
        Path real = folder.resolve(named).toRealPath();
        if (!real.startsWith(folder)) {
          return refuse(path, Text.of("file.beside.outside"), problems);
        }
        if (PackedFolder.isPath(path)) {
          return Files.isDirectory(real)
              ? Optional.of(new FolderOnDisk(real).packed().text())
              : refuse(path, Text.of("carried.no-folder"), problems);
        }
        if (!Files.isRegularFile(real)) {
          return refuse(path, Text.of("file.beside.not-regular"), problems);
        }
        return SourceText.read(real, path, problems).map(SourceText::content);
      } catch (NoSuchFileException e) {
        return refuse(path, Text.of("file.not-found", file.resolveSibling(named)), problems);
      } catch (RunbookException e) {
        return refuse(path, e.text(), problems);
      } catch (IOException | InvalidPathException e) {
        return refuse(path, Text.of("file.unreadable", named, CauseText.message(e)), problems);
      }
    };
  }

  private static Optional<String> refuse(String path, Text why, Problems problems) {
    problems.error(RunbookError.FILE_UNREADABLE, Place.ofFile(path), why);
    return Optional.empty();
  }
}
