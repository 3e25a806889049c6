package dev.tasuki.cli.author;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.OutputCommand;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.copy.CopyCheck;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.RunbookFolders;
import dev.tasuki.runbook.library.ServiceTiers;
import dev.tasuki.runbook.library.SingleFiles;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "check", description = "Checks runbooks or tasuki.yml and reports every problem.")
public final class CheckCommand extends OutputCommand {
  private static final String CONFIGURATION = "tasuki.yml";

  @Parameters(
      arity = "0..*",
      paramLabel = "PATH",
      description = "Runbook files or folders. Default: the current folder.")
  List<Path> paths = new ArrayList<>();

  @Option(names = "--config", paramLabel = "FILE", description = "Checks this tasuki.yml.")
  @Nullable Path config;

  private final SortedMap<String, SourceText> sources = new TreeMap<>();
  private final List<Problem> problems = new ArrayList<>();
  private final List<SourceText> files = new ArrayList<>();

  @Override
  public ExitCode execute() throws IOException {
    if (config != null) {
      configuration(config);
    }
    List<Path> asked = paths.isEmpty() && config == null ? List.of(Path.of("")) : paths;
    for (Path path : asked) {
      check(path);
    }
    Optional<TasukiConfiguration> around = around();
    List<Path> folders = around.map(TasukiConfiguration::runbooks).orElse(List.of());
    if (files.isEmpty() && around.filter(CheckCommand::hasSettingsForBundle).isPresent()) {
      Library.load(around.orElseThrow(), StandardCatalogue.get())
          .problemsOfSettings()
          .values()
          .forEach(problems::addAll);
    } else {
      problems.addAll(checkWith(folders, around));
    }
    copies(folders);
    long errors = problems.stream().filter(p -> p.severity() == Severity.ERROR).count();
    terminal().print(output == Output.json ? ProblemRenderer.json(problems) + "\n" : told(errors));
    return errors == 0 ? ExitCode.DONE : ExitCode.NO;
  }

  /** If the settings name a file that has errors, those errors are shown too. */
  private List<Problem> checkWith(List<Path> folders, Optional<TasukiConfiguration> around)
      throws IOException {
    List<Problem> found = SingleFiles.check(files, folders, StandardCatalogue.get(), around);
    if (!files.isEmpty()
        || found.stream().noneMatch(one -> one.code() == RunbookError.FILE_NOT_SOUND)) {
      return found;
    }
    for (Path folder : folders) {
      if (Files.isDirectory(folder)) {
        folder(folder);
      }
    }
    return SingleFiles.check(files, folders, StandardCatalogue.get(), around);
  }

  /** If true, the blocks that the settings name are in the bundle, not in a folder. */
  private static boolean hasSettingsForBundle(TasukiConfiguration configuration) {
    return configuration.bundle().isPresent() && !configuration.runbookSettings().isEmpty();
  }

  /**
   * Checks for copies among the given files or, if only a configuration is given, among the files
   * in its folders.
   */
  private void copies(List<Path> folders) throws IOException {
    List<Path> runbooks = new ArrayList<>();
    files.forEach(file -> runbooks.add(Path.of(file.file())));
    for (Path folder : files.isEmpty() ? folders : List.<Path>of()) {
      if (Files.isDirectory(folder)) {
        runbooks.addAll(RunbookFolders.files(folder, new Problems()));
      }
    }
    for (Path runbook : runbooks) {
      problems.addAll(CopyCheck.warnings(runbook));
    }
  }

  private void check(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      folder(path);
    } else if (!Files.exists(path)) {
      throw new CliException(ExitCode.NO, text("check.none", path));
    } else if (path.endsWith(CONFIGURATION)) {
      configuration(path);
    } else {
      file(path, _ -> true);
    }
  }

  private void configuration(Path file) {
    Loaded loaded = ConfigurationReader.read(file, terminal().environment());
    loaded.source().ifPresent(source -> sources.put(source.file(), source));
    problems.addAll(loaded.problems());
    loaded.configuration().ifPresent(read -> problems.addAll(ServiceTiers.check(read.systems())));
    loaded
        .configuration()
        .ifPresent(
            read ->
                read.people()
                    .duty()
                    .values()
                    .forEach(
                        schedule ->
                            schedule
                                .gapAhead(
                                    terminal().clock().instant(), Place.ofFile(file.toString()))
                                .ifPresent(problems::add)));
  }

  private void file(Path file, Predicate<SourceText> wanted) {
    Problems unreadable = new Problems();
    Optional<SourceText> source = SourceText.read(file, unreadable).filter(wanted);
    problems.addAll(unreadable.sorted());
    if (source.isPresent()) {
      sources.put(source.get().file(), source.get());
      files.add(source.get());
    }
  }

  /** A file's first key says what it is. */
  private void folder(Path folder) throws IOException {
    try (Stream<Path> found = Files.walk(folder)) {
      for (Path file : found.filter(RunbookFolders::isYaml).sorted().toList()) {
        file(file, RunbookFolders::isOfTheLanguage);
      }
    }
  }

  /**
   * Returns the configuration, if any. It locates blocks, guards and child runbooks outside the
   * given files, and has the policy under which approvers must be able to pass the gates.
   */
  private Optional<TasukiConfiguration> around() {
    Optional<Path> file = terminal().configurationFile(Optional.ofNullable(config));
    if (file.isEmpty()) {
      return Optional.empty();
    }
    Loaded loaded = ConfigurationReader.read(file.get(), terminal().environment());
    loaded.source().ifPresent(source -> sources.putIfAbsent(source.file(), source));
    if (loaded.configuration().isEmpty() && config == null) {
      terminal().complain(text("check.unread", file.get()));
    }
    return loaded.configuration();
  }

  private String told(long errors) {
    String shown =
        ProblemRenderer.text(problems, new SourceTexts(sources.values()), terminal().language());
    List<String> counts = new ArrayList<>();
    if (errors > 0) {
      counts.add(text("check.errors", errors));
    }
    if (problems.size() > errors) {
      counts.add(text("check.warnings", problems.size() - errors));
    }
    if (counts.isEmpty()) {
      return files.isEmpty() && config != null
          ? text("check.configuration", config) + "\n"
          : good() + "\n";
    }
    return shown + "\n" + String.join(", ", counts) + "\n";
  }

  /** How many files of each kind were checked. */
  private String good() {
    SortedMap<FileKind, Integer> counts = new TreeMap<>();
    files.forEach(
        file -> counts.merge(RunbookFolders.kind(file).orElse(FileKind.RUNBOOK), 1, Integer::sum));
    if (counts.isEmpty()) {
      return text("check.nothing");
    }
    List<String> parts = new ArrayList<>();
    counts.forEach((kind, count) -> parts.add(text("check.kind." + kind.word(), count)));
    return text(
        "check.good",
        String.join(terminal().language().equals(Locale.JAPANESE) ? "、" : ", ", parts));
  }
}
