package dev.tasuki.sandbox.demo;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.runbook.library.FileWatch;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.sandbox.scenario.OpenSandbox;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The folders of {@code up --runbooks}: gives their groups members, and tells their problems. */
final class OwnRunbooks {
  private static final Pattern GROUP = Pattern.compile("[\"'](@(?!owner\\b)[a-z][-a-z0-9]*)[\"']");

  private final OpenSandbox open;
  private final List<Path> folders;
  private final Screen screen;
  private final FileWatch watch;

  /** A group stays, since an open run may name it. */
  private final SortedSet<String> groups = new TreeSet<>();

  OwnRunbooks(OpenSandbox open, List<Path> folders, Screen screen) throws IOException {
    this.open = open;
    this.folders = folders;
    this.screen = screen;
    this.watch = new FileWatch(folders);
  }

  void loadIfChanged() throws IOException {
    if (watch.changed().isPresent()) {
      load();
    }
  }

  /** Throws {@code CONFIGURATION_INVALID} if the sandbox's configuration has a mistake. */
  void load() throws IOException {
    Problems unreadable = new Problems();
    // A test that fails keeps no runbook from running.
    List<SourceText> files =
        Library.read(folders, unreadable).stream()
            .filter(file -> !file.file().endsWith(".test.yaml"))
            .toList();
    files.stream()
        .flatMap(file -> GROUP.matcher(file.content()).results())
        .forEach(found -> groups.add(found.group(1)));
    open.configure(List.copyOf(groups));
    Loaded loaded = ConfigurationReader.read(open.sandbox().configuration(), new TreeMap<>());
    if (loaded.configuration().isEmpty()) {
      throw new RunbookException(
          RunbookError.CONFIGURATION_INVALID, "\n" + loaded.text(screen.language()));
    }
    if (folders.isEmpty()) {
      return;
    }
    List<Problem> problems = new ArrayList<>(unreadable.sorted());
    problems.addAll(
        Library.check(files, List.of(), StandardCatalogue.get(), loaded.configuration()));
    screen.out().print(ProblemRenderer.text(problems, new SourceTexts(files), screen.language()));
    boolean sound = problems.stream().noneMatch(problem -> problem.severity() == Severity.ERROR);
    screen.line(screen.messages().text(sound ? "up.loaded" : "up.left-out", files.size()));
  }
}
