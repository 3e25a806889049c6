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

/**
 * The project in which the command was typed. It decides which saved runs of the same command are
 * its own. The first row that applies to a run counts.
 *
 * <pre>
 *   the run's file   what else is known                                    match
 *   same path        another runbook and another repository                OTHER
 *   same path        another runbook, repository, settings or directory    UNSURE
 *   same path                                                              SAME
 *   other path       another runbook or another repository                 OTHER
 *   other path       still there, other text, and no shared repository     OTHER
 *   other path       other settings                                        UNSURE
 *   other path       in CI, and the same repository                        SAME
 *   other path       gone, and the same text                               SAME
 *   other path                                                             UNSURE
 * </pre>
 */
final class TypedProject {
  /** Whether a saved run belongs to this project. Of several, the best match is continued. */
  enum Match {
    SAME,
    /** The user is asked before the run is continued. */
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
    if (!invocation.repeats(run.invocation())) {
      return Match.OTHER;
    }
    return isElsewhere(run) ? matchAtOtherPath(run) : matchAtSamePath(run);
  }

  /** The runbook or the repository may have been renamed, and a new run would repeat changes. */
  private Match matchAtSamePath(SavedRun run) {
    if (isOtherRunbook(run) && isOtherRepository(run)) {
      return Match.OTHER;
    }
    return doubts(run).isEmpty() ? Match.SAME : Match.UNSURE;
  }

  /** Outside CI, two clones side by side are often two environments. */
  private Match matchAtOtherPath(SavedRun run) {
    if (!runbook.equals(Optional.of(run.runbook())) || isOtherRepository(run)) {
      return Match.OTHER;
    }
    if (isStillThere(run) && !isSameRepository(run) && wasEdited(run, settings())) {
      return Match.OTHER;
    }
    if (!hasSameSettings(run)) {
      return Match.UNSURE;
    }
    if (command.isInCi() && isSameRepository(run)) {
      return Match.SAME;
    }
    return isStillThere(run) || wasEdited(run, settings()) ? Match.UNSURE : Match.SAME;
  }

  /** Why the run may be that of another project. */
  List<Text> doubts(SavedRun run) {
    String began = TerminalText.line(run.directory());
    if (isElsewhere(run)) {
      return matchAtOtherPath(run) == Match.SAME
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

  private boolean hasSameSettings(SavedRun run) {
    return run.project()
        .map(it -> it.settings().equals(marks.settings()))
        .orElse(run.settings().isPresent() == settings().isPresent());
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
