package dev.tasuki.runbook.library;

import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and reads the files of the runbook language in a team's folders. */
public final class RunbookFolders {
  private static final int DEEPEST = 5;

  private RunbookFolders() {}

  /** The files that {@link Library#load} reads of these folders. */
  public static List<SourceText> read(List<Path> folders, Problems problems) {
    List<SourceText> sources = new ArrayList<>();
    for (Path folder : folders) {
      for (Path file : files(folder, problems)) {
        SourceText.read(file, problems).ifPresent(sources::add);
      }
    }
    return sources;
  }

  /** The files of a folder that are loaded from it. */
  public static List<Path> files(Path folder, Problems problems) {
    try (Stream<Path> files = Files.walk(folder, DEEPEST)) {
      return notCarried(
          files
              .filter(RunbookFolders::isRunbook)
              .filter(file -> !isCopyOfKubernetes(folder.relativize(file)))
              .sorted()
              .toList());
    } catch (IOException | UncheckedIOException e) {
      problems.add(
          Problem.error(
                  RunbookError.FILE_UNREADABLE,
                  Place.ofFile(folder.toString()),
                  Text.of("folder.unreadable", folder))
              .withHint(Text.of("folder.unreadable.hint")));
      return List.of();
    }
  }

  /** These YAML files, without those in a folder that one of them carries. */
  public static List<Path> notCarried(List<Path> files) {
    // Whoever loads a file reports its problems.
    CarriedFolders carried =
        new CarriedFolders(
            files.stream().map(Path::toString).toList(),
            file -> SourceText.read(Path.of(file), new Problems()));
    return files.stream().filter(file -> !carried.contain(file.toString())).toList();
  }

  private static boolean isRunbook(Path file) {
    return isYaml(file) && !file.getFileName().toString().equals("tasuki.yml");
  }

  /** Whether it is a file that ends in {@code .yaml} or {@code .yml}, in any case of letters. */
  public static boolean isYaml(Path file) {
    return isYamlName(file.toString()) && Files.isRegularFile(file);
  }

  static boolean isYamlName(String path) {
    String name = path.toLowerCase(Locale.ROOT);
    return name.endsWith(".yaml") || name.endsWith(".yml");
  }

  /**
   * The files of a mounted ConfigMap are links to those of a folder beside them, which is called
   * like {@code ..2026_11_22}.
   */
  private static boolean isCopyOfKubernetes(Path file) {
    for (Path name : file) {
      if (name.toString().startsWith("..")) {
        return true;
      }
    }
    return false;
  }

  /** Whether its first key says that it is a runbook, or another file of the language. */
  public static boolean isOfTheLanguage(SourceText source) {
    return kind(source).isPresent();
  }

  /** Detects a file's kind from its first key; empty if it is not recognized. */
  public static Optional<FileKind> kind(SourceText source) {
    String first =
        source
            .content()
            .lines()
            .filter(line -> !line.isBlank() && !line.startsWith("#") && !line.startsWith("---"))
            .findFirst()
            .orElse("");
    return Arrays.stream(FileKind.values())
        .filter(kind -> first.startsWith(kind.word() + ":"))
        .findFirst();
  }
}
