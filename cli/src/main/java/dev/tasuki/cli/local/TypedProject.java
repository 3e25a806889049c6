package dev.tasuki.cli.local;

import dev.tasuki.cli.Terminal;
import dev.tasuki.configuration.LocalConfiguration;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.library.RunbookFile;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The project in which the command was typed. It decides which saved runs are its own. */
final class TypedProject {
  /** Whose a saved run is, the closest first. */
  enum Match {
    SAME,
    /** The user has to say. */
    UNSURE,
    OTHER
  }

  private final RunFileCommand command;
  private final Invocation invocation;
  private final ProjectMarks marks;
  private final Optional<SourceText> source;
  private final Optional<String> runbook;
  private final Map<Optional<String>, String> sourcesBySettings = new HashMap<>();

  TypedProject(RunFileCommand command, Invocation invocation) throws IOException {
    this.command = command;
    this.invocation = invocation;
    this.marks = ProjectMarks.of(command.file, command.found());
    this.source =
        Optional.of(command.file)
            .filter(Files::isRegularFile)
            .flatMap(file -> SourceText.read(file, new Problems()));
    this.runbook = source.flatMap(text -> YamlFile.read(text).defines());
  }

  Invocation invocation() {
    return invocation;
  }

  ProjectMarks marks() {
    return marks;
  }

  Match match(SavedRun run) {
    if (!invocation.repeats(run.invocation()) || isOtherProject(run)) {
      return Match.OTHER;
    }
    return doubts(run).isEmpty() ? Match.SAME : Match.UNSURE;
  }

  private boolean isOtherProject(SavedRun run) {
    if (!isElsewhere(run)) {
      // Either alone may have been renamed, and a new run would then repeat the changes.
      return isOtherRunbook(run) && isOtherRepository(run);
    }
    return !runbook.equals(Optional.of(run.runbook()))
        || isOtherRepository(run)
        || (isStillThere(run) && !isSameRepository(run) && wasEdited(run, settings()));
  }

  /** Why the run may be that of another project. */
  List<Text> doubts(SavedRun run) {
    String began = TerminalText.line(run.directory());
    if (isElsewhere(run)) {
      return hasOnlyMoved(run)
          ? List.of()
          : List.of(Text.of("local.differs.checkout", began, TerminalText.line(directory())));
    }
    List<Text> doubts = new ArrayList<>();
    if (isOtherRunbook(run)) {
      doubts.add(
          Text.of(
              "local.differs.runbook", TerminalText.line(runbook.orElseThrow()), run.runbook()));
    }
    if (isOtherRepository(run)) {
      doubts.add(Text.of("local.differs.repository"));
    }
    if (settings().isPresent() && !settings().equals(run.settings())) {
      doubts.add(Text.of("local.differs.settings", TerminalText.line(settings().get())));
    }
    if (!directory().equals(run.directory())
        && run.environment().filter(SavedEnvironment::hasScripts).isPresent()) {
      doubts.add(Text.of("local.differs.directory", began));
    }
    return doubts;
  }

  /** The run as it goes on from here. */
  SavedRun adopt(SavedRun run) {
    return isElsewhere(run) ? run.movedTo(invocation, directory(), settings(), marks) : run;
  }

  /** A file that is gone or cannot be read counts as edited. */
  boolean wasEdited(SavedRun run, Optional<String> settings) {
    return !sourcesBySettings.computeIfAbsent(settings, this::sources).equals(run.sources());
  }

  private String sources(Optional<String> settings) {
    Terminal terminal = command.terminal();
    TasukiConfiguration team =
        terminal.valid(LocalConfiguration.team(settings, terminal.environment()));
    return source.map(text -> Json.digest(RunbookFile.of(text, team).copy())).orElse("");
  }

  /** Outside CI, two clones side by side are often two environments. */
  private boolean hasOnlyMoved(SavedRun run) {
    boolean sameSettings =
        run.project()
            .map(it -> it.settings().equals(marks.settings()))
            .orElse(run.settings().isPresent() == settings().isPresent());
    return sameSettings
        && ((command.isInCi() && isSameRepository(run))
            || (!isStillThere(run) && !wasEdited(run, settings())));
  }

  private boolean isElsewhere(SavedRun run) {
    return !invocation.file().equals(run.invocation().file());
  }

  private static boolean isStillThere(SavedRun run) {
    return Files.exists(Path.of(run.invocation().file()));
  }

  private boolean isOtherRunbook(SavedRun run) {
    return runbook.isPresent() && !runbook.get().equals(run.runbook());
  }

  private boolean isSameRepository(SavedRun run) {
    return run.project().filter(marks::isSameRepository).isPresent();
  }

  private boolean isOtherRepository(SavedRun run) {
    return run.project().filter(marks::isOtherRepository).isPresent();
  }

  private Optional<String> settings() {
    return command.found().map(Path::toString);
  }

  private static String directory() {
    return Path.of("").toAbsolutePath().toString();
  }
}
