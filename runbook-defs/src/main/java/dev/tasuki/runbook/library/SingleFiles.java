package dev.tasuki.runbook.library;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.aws.operation.SdkJars;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.customise.Customised;
import dev.tasuki.runbook.iam.MissingJars;
import dev.tasuki.runbook.parse.EachFile;
import dev.tasuki.runbook.testing.RunbookTestParser;
import dev.tasuki.runbook.testing.TestedRunbooks;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks single files, as {@code tasuki check} does, without loading a whole {@link Library}. */
public final class SingleFiles {
  private static final String TEST = ".test.yaml";

  private static final Set<RunbookError> UNKNOWN =
      Set.of(RunbookError.FILE_UNKNOWN, RunbookError.RUNBOOK_UNKNOWN, RunbookError.FILE_NOT_SOUND);

  private SingleFiles() {}

  /**
   * Checks files that may use blocks, guards and runbooks of these folders and the shipped ones.
   *
   * @param configuration under whose policy approvers must be able to pass the gates
   * @return all that is wrong with the files themselves, and with the settings of runbooks
   */
  public static List<Problem> check(
      List<SourceText> files, List<Path> folders, Optional<TasukiConfiguration> configuration) {
    return check(files, folders, configuration, _ -> List.of());
  }

  /**
   * As {@link #check(List, List, Optional)}.
   *
   * @param further is asked about each runbook of the files that has no error so far
   */
  public static List<Problem> check(
      List<SourceText> files,
      List<Path> folders,
      Optional<TasukiConfiguration> configuration,
      Function<CheckedRunbook, List<Problem>> further) {
    Catalogue catalogue = Library.catalogueOf(configuration);
    SortedSet<String> names = new TreeSet<>();
    files.forEach(file -> names.add(file.file()));
    List<SourceText> others =
        RunbookFolders.read(folders, new Problems()).stream()
            .filter(file -> !names.contains(file.file()))
            .toList();
    List<SourceText> needed =
        ShippedFiles.neededBeside(
            Stream.concat(files.stream(), others.stream()).toList(),
            Customised.named(configuration));
    FilesChecker.Checked checked =
        FilesChecker.check(List.of(files, others, needed), catalogue, configuration);
    List<Problem> found = problemsOf(files, checked, configuration, further);
    // The nearest name to an unknown one may be that of any shipped file.
    if (found.stream().map(Problem::code).anyMatch(UNKNOWN::contains)) {
      List<List<SourceText>> layers = List.of(files, others, ShippedFiles.all());
      found =
          problemsOf(
              files, FilesChecker.check(layers, catalogue, configuration), configuration, further);
    }
    Problems problems = new Problems();
    problems.addAll(found);
    Set<String> chosen = ShippedFiles.chosen(configuration, problems);
    problems.addAll(ReplacedFiles.warnings(files, checked.asked(), chosen, catalogue));
    return problems.sorted();
  }

  /** The errors in the tests among these files, which a {@link Library} does not read. */
  public static List<Problem> errorsOfTests(
      List<SourceText> files, TasukiConfiguration configuration) {
    if (files.stream().noneMatch(file -> file.file().endsWith(TEST))) {
      return List.of();
    }
    return check(files, List.of(), Optional.of(configuration)).stream()
        .filter(one -> one.severity() == Severity.ERROR && one.place().file().endsWith(TEST))
        .toList();
  }

  private static List<Problem> problemsOf(
      List<SourceText> files,
      FilesChecker.Checked checked,
      Optional<TasukiConfiguration> configuration,
      Function<CheckedRunbook, List<Problem>> further) {
    Set<String> names = files.stream().map(SourceText::file).collect(Collectors.toSet());
    Problems problems = new Problems();
    checked.problems().stream()
        .filter(problem -> names.contains(problem.place().file()))
        .map(SingleFiles::unlistedAsError)
        .forEach(problems::add);
    Customised customised = Customised.of(checked, configuration, ShippedFiles.folders().keySet());
    problems.addAll(customised.allProblems());
    problems.addAll(FixSettingsCheck.problems(configuration, customised.runbooks()));
    Set<String> sound = new HashSet<>(names);
    problems.sorted().stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .forEach(problem -> sound.remove(problem.place().file()));
    customised.runbooks().values().stream()
        .filter(runbook -> sound.contains(runbook.source().file()))
        .forEach(runbook -> problems.addAll(further.apply(runbook)));
    // The small archive has no worker, and so none of the jars.
    SdkJars.installed()
        .filter(jars -> !Installation.at(jars.core().resolveSibling("..").normalize()).isSmall())
        .map(MissingJars::new)
        .ifPresent(missing ->
            customised.runbooks().values().stream()
                .filter(runbook -> names.contains(runbook.source().file()))
                .forEach(runbook -> problems.addAll(missing.warnings(runbook))));
    EachFile.map(
            files.stream().filter(file -> file.file().endsWith(TEST)).toList(),
            file -> problemsOfTest(file, Library.tested(customised.runbooks(), checked.unsound())))
        .stream()
        .flatMap(List::stream)
        .filter(problem -> !checked.problems().contains(problem))
        .forEach(problems::add);
    return problems.sorted();
  }

  /** A check must not pass a step that a worker with the same tasuki.yml would refuse. */
  private static Problem unlistedAsError(Problem problem) {
    return problem.code() == RunbookError.NOT_LISTED
        ? new Problem(
            problem.code(), Severity.ERROR, problem.place(), problem.text(), problem.hintText())
        : problem;
  }

  private static List<Problem> problemsOfTest(SourceText file, TestedRunbooks runbooks) {
    Problems problems = new Problems();
    var _ = RunbookTestParser.parse(file, runbooks, problems);
    return problems.sorted();
  }

  /**
   * The runbook of a file, which may use what is in these folders and what is shipped; empty if it
   * has errors, or is no runbook.
   */
  public static Optional<CheckedRunbook> runbook(
      SourceText source, List<Path> folders, Catalogue catalogue) {
    List<SourceText> others = RunbookFolders.read(folders, new Problems());
    List<SourceText> shipped =
        ShippedFiles.needed(List.of(), Stream.concat(Stream.of(source), others.stream()).toList());
    return FilesChecker.check(List.of(List.of(source), others, shipped), catalogue)
        .runbooks()
        .values()
        .stream()
        .filter(runbook -> runbook.source().file().equals(source.file()))
        .findFirst();
  }
}
