package dev.tasuki.testrunner;

import com.google.common.base.Suppliers;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.RunbookFolders;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The files of tests that are asked for, and the runbooks that they can name. */
public final class RunbookTestSuite {
  private static final String TEST = ".test.yaml";
  private static final int DEEPEST = 5;

  private RunbookTestSuite() {}

  /**
   * Reads them.
   *
   * @param paths files, folders, or ids of shipped runbooks
   * @param folders where else runbooks stand
   * @throws RunbookException with {@code FILE_UNREADABLE} when a path leads nowhere
   */
  public static List<RunbookTestFile> read(List<Path> paths, List<Path> folders) {
    return read(paths, folders, Library.catalogueOf(Optional.empty()), Optional.empty());
  }

  /** The same with the actions and the settings of runbooks that a configuration has. */
  static List<RunbookTestFile> read(
      List<Path> paths,
      List<Path> folders,
      Catalogue catalogue,
      Optional<TasukiConfiguration> settings) {
    List<Path> all = folders(paths, folders);
    List<SourceText> tests = sources(paths);
    List<RunbookTestFile> files = read(tests, Library.neededBy(tests, all, catalogue, settings));
    // The nearest name to an unknown one may be that of any shipped file.
    return files.stream().anyMatch(RunbookTestSuite::lacksItsRunbook)
        ? read(tests, Library.withSettings(all, catalogue, settings))
        : files;
  }

  private static List<RunbookTestFile> read(List<SourceText> tests, Library library) {
    return tests.stream().map(test -> RunbookTestFile.read(test, library)).toList();
  }

  private static boolean lacksItsRunbook(RunbookTestFile file) {
    return file.problems().stream().anyMatch(one -> one.code() == RunbookError.RUNBOOK_UNKNOWN);
  }

  /** None inside another, so that no file is read twice. */
  private static List<Path> folders(List<Path> paths, List<Path> more) {
    SortedSet<Path> all = new TreeSet<>();
    Stream.concat(paths.stream(), more.stream())
        .filter(Files::exists)
        .map(path -> path.toAbsolutePath().normalize())
        .map(path -> Files.isDirectory(path) ? path : path.resolveSibling("").normalize())
        .forEach(path -> all.add(path));
    List<Path> outermost = new ArrayList<>();
    for (Path folder : all) {
      if (outermost.stream().noneMatch(folder::startsWith)) {
        outermost.add(folder);
      }
    }
    return outermost;
  }

  private static List<SourceText> sources(List<Path> paths) {
    List<SourceText> sources = new ArrayList<>();
    SortedSet<Path> files = new TreeSet<>();
    Supplier<List<SourceText>> shipped = Suppliers.memoize(Library::shippedTests);
    for (Path path : paths) {
      if (Files.isDirectory(path)) {
        files.addAll(testsIn(path));
      } else if (Files.exists(path)) {
        files.add(testOf(path));
      } else {
        sources.add(shipped(path, shipped.get()));
      }
    }
    for (Path file : files) {
      Problems problems = new Problems();
      Optional<SourceText> source = SourceText.read(file, problems);
      sources.add(source.orElseThrow(() -> unreadable(problems.sorted().getFirst().text())));
    }
    return sources;
  }

  private static Path testOf(Path file) {
    String name = String.valueOf(file.getFileName());
    if (name.endsWith(TEST)) {
      return file;
    }
    Path beside = file.resolveSibling(name.replaceFirst("\\.ya?ml$", "") + TEST);
    if (!Files.exists(beside)) {
      throw unreadable(Text.of("test.no-tests", file, beside));
    }
    return beside;
  }

  private static List<Path> testsIn(Path folder) {
    try (Stream<Path> files = Files.walk(folder, DEEPEST)) {
      return RunbookFolders.notCarried(files.filter(RunbookFolders::isYaml).toList()).stream()
          .filter(file -> file.toString().endsWith(TEST))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + folder, e);
    }
  }

  private static SourceText shipped(Path id, List<SourceText> tests) {
    return tests.stream()
        .filter(source -> source.file().endsWith(":" + id + TEST))
        .findFirst()
        .orElseThrow(() -> unreadable(Text.of("test.nothing-to-test", id)));
  }

  private static RunbookException unreadable(Text message) {
    return new RunbookException(RunbookError.FILE_UNREADABLE, message);
  }
}
