package dev.tasuki.runbook.library;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.aws.operation.SdkJars;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.Target;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.customise.Customised;
import dev.tasuki.runbook.iam.MissingJars;
import dev.tasuki.runbook.parse.EachFile;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestParser;
import dev.tasuki.runbook.testing.TestedRunbooks;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All runbooks that are loaded, by id. A runbook in a folder hides the shipped one of the same id;
 * a file with errors is left out, and its problems are kept.
 */
public final class Library {
  private static final String TEST = ".test.yaml";
  private static final int DEEPEST = 5;
  private static final Set<RunbookError> UNKNOWN =
      Set.of(RunbookError.FILE_UNKNOWN, RunbookError.RUNBOOK_UNKNOWN, RunbookError.FILE_NOT_SOUND);

  private final SortedMap<String, CheckedRunbook> runbooks;
  private final List<Problem> problems;
  private final SortedMap<String, List<Problem>> ofSettings;
  private final SourceTexts sources;

  private final Optional<BundleOrigin> bundle;

  private Library(
      SortedMap<String, CheckedRunbook> runbooks,
      List<Problem> problems,
      SortedMap<String, List<Problem>> ofSettings,
      SourceTexts sources,
      Optional<BundleOrigin> bundle) {
    this.bundle = bundle;
    this.ofSettings = ofSettings;
    this.runbooks = Collections.unmodifiableSortedMap(runbooks);
    this.problems = List.copyOf(problems);
    this.sources = sources;
  }

  /**
   * Loads and checks the files of these folders ({@code *.yaml} and {@code *.yml}), and then the
   * shipped ones.
   */
  public static Library load(List<Path> folders, Catalogue catalogue) {
    return load(folders, catalogue, Optional.empty());
  }

  /**
   * Loads what this configuration names: its folders, or its bundle once that is verified, and then
   * the shipped ones.
   *
   * @param configuration under whose policy approvers must be able to pass the gates
   * @throws RunbookException {@code BUNDLE_REFUSED}
   */
  public static Library load(TasukiConfiguration configuration, Catalogue catalogue) {
    return configuration
        .bundle()
        .map(file -> BundleFile.read(file, configuration.keys().reviewing()))
        .map(signed -> load(signed, catalogue, configuration))
        .orElseGet(() -> load(configuration.runbooks(), catalogue, Optional.of(configuration)));
  }

  /**
   * Loads the files of a bundle, and then the shipped ones.
   *
   * @param verified by {@link BundleFile#read(Path, SortedMap)}
   */
  public static Library load(
      Signed<Bundle> verified, Catalogue catalogue, TasukiConfiguration configuration) {
    return of(
        verified.body().sources(),
        new Problems(),
        catalogue,
        Optional.of(configuration),
        Optional.of(configuration),
        Optional.of(verified.body().origin(BundleFile.signer(verified))));
  }

  private static Library load(
      List<Path> folders, Catalogue catalogue, Optional<TasukiConfiguration> configuration) {
    Problems problems = new Problems();
    return of(
        read(folders, problems),
        problems,
        catalogue,
        configuration,
        configuration,
        Optional.empty());
  }

  /** For tests: these folders with the settings of a configuration, but not its users or policy. */
  public static Library withSettings(
      List<Path> folders, Catalogue catalogue, Optional<TasukiConfiguration> settings) {
    Problems problems = new Problems();
    return of(
        read(folders, problems), problems, catalogue, Optional.empty(), settings, Optional.empty());
  }

  private static Library of(
      List<SourceText> own,
      Problems problems,
      Catalogue given,
      Optional<TasukiConfiguration> configuration,
      Optional<TasukiConfiguration> settings,
      Optional<BundleOrigin> bundle) {
    Catalogue catalogue = withRequests(given, settings);
    Set<String> chosen = ShippedFiles.chosen(configuration, problems);
    List<SourceText> shipped =
        ShippedFiles.needed(
            Stream.concat(chosen.stream(), Customised.named(settings).stream()).toList(), own);
    Set<String> unwanted =
        ShippedFiles.folders().keySet().stream()
            .filter(id -> !chosen.contains(id))
            .map(id -> ShippedFiles.PLACE + id + ".yaml")
            .collect(Collectors.toSet());
    FilesChecker.Checked checked =
        FilesChecker.check(List.of(own, shipped), catalogue, configuration);
    List<Problem> found =
        checked.problems().stream()
            .filter(problem -> !unwanted.contains(problem.place().file()))
            .toList();
    ReplacedFiles.asWarnings(
            found, () -> FilesChecker.check(List.of(shipped), catalogue, configuration).problems())
        .forEach(problems::add);
    problems.addAll(ReplacedFiles.warnings(own, checked.asked(), chosen, catalogue));
    Customised customised = Customised.of(checked, settings, ShippedFiles.folders().keySet());
    problems.addAll(customised.allProblems());
    SortedMap<String, CheckedRunbook> runbooks = new TreeMap<>(customised.runbooks());
    runbooks.values().removeIf(runbook -> unwanted.contains(runbook.source().file()));
    List<SourceText> all = new ArrayList<>(own);
    all.addAll(shipped);
    return new Library(
        runbooks, problems.sorted(), customised.problems(), new SourceTexts(all), bundle);
  }

  /**
   * Checks files that may use blocks, guards and runbooks of these folders and the shipped ones.
   *
   * @param configuration under whose policy approvers must be able to pass the gates
   * @return all that is wrong with the files themselves, and with the settings of runbooks
   */
  public static List<Problem> check(
      List<SourceText> files,
      List<Path> folders,
      Catalogue given,
      Optional<TasukiConfiguration> configuration) {
    Catalogue catalogue = withRequests(given, configuration);
    SortedSet<String> names = new TreeSet<>();
    files.forEach(file -> names.add(file.file()));
    List<SourceText> others =
        read(folders, new Problems()).stream()
            .filter(file -> !names.contains(file.file()))
            .toList();
    List<SourceText> needed =
        ShippedFiles.neededBeside(
            Stream.concat(files.stream(), others.stream()).toList(),
            Customised.named(configuration));
    FilesChecker.Checked checked =
        FilesChecker.check(List.of(files, others, needed), catalogue, configuration);
    List<Problem> found = problemsOf(files, checked, configuration);
    // The nearest name to an unknown one may be that of any shipped file.
    if (found.stream().map(Problem::code).anyMatch(UNKNOWN::contains)) {
      List<List<SourceText>> layers = List.of(files, others, ShippedFiles.all());
      found =
          problemsOf(files, FilesChecker.check(layers, catalogue, configuration), configuration);
    }
    Problems problems = new Problems();
    problems.addAll(found);
    Set<String> chosen = ShippedFiles.chosen(configuration, new Problems());
    problems.addAll(ReplacedFiles.warnings(files, checked.asked(), chosen, catalogue));
    return problems.sorted();
  }

  /** The catalogue in which {@code http.request} may send what a configuration declares. */
  public static Catalogue withRequests(
      Catalogue catalogue, Optional<TasukiConfiguration> configuration) {
    return configuration.map(known -> known.systems().declaredIn(catalogue)).orElse(catalogue);
  }

  private static List<Problem> problemsOf(
      List<SourceText> files,
      FilesChecker.Checked checked,
      Optional<TasukiConfiguration> configuration) {
    Set<String> names = files.stream().map(SourceText::file).collect(Collectors.toSet());
    Problems problems = new Problems();
    checked.problems().stream()
        .filter(problem -> names.contains(problem.place().file()))
        .forEach(problems::add);
    Customised customised = Customised.of(checked, configuration, ShippedFiles.folders().keySet());
    problems.addAll(customised.allProblems());
    SdkJars.installed()
        .map(MissingJars::new)
        .ifPresent(
            missing ->
                customised.runbooks().values().stream()
                    .filter(runbook -> names.contains(runbook.source().file()))
                    .forEach(runbook -> problems.addAll(missing.warnings(runbook))));
    EachFile.map(
            files.stream().filter(file -> file.file().endsWith(TEST)).toList(),
            file -> problemsOfTest(file, tested(customised.runbooks())))
        .stream()
        .flatMap(List::stream)
        .filter(problem -> !checked.problems().contains(problem))
        .forEach(problems::add);
    return problems.sorted();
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
    return FilesChecker.check(
            List.of(List.of(source), read(folders, new Problems()), ShippedFiles.all()), catalogue)
        .runbooks()
        .values()
        .stream()
        .filter(runbook -> runbook.source().file().equals(source.file()))
        .findFirst();
  }

  /** The files that {@link #load} reads of these folders. */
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
      return files
          .filter(Library::isRunbook)
          .filter(file -> !isCopyOfKubernetes(folder.relativize(file)))
          .sorted()
          .toList();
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

  private static boolean isRunbook(Path file) {
    return isYaml(file) && !file.getFileName().toString().equals("tasuki.yml");
  }

  /** Whether it is a file that ends in {@code .yaml} or {@code .yml}, in any case of letters. */
  public static boolean isYaml(Path file) {
    String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
    return (name.endsWith(".yaml") || name.endsWith(".yml")) && Files.isRegularFile(file);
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

  /** Whether a file of this name is one that Tasuki ships. */
  public static boolean isShipped(String file) {
    return file.startsWith(ShippedFiles.PLACE);
  }

  public static List<SourceText> shippedTests() {
    return ShippedFiles.tests();
  }

  /** The bundle that all but the shipped ones come from; absent where they come from folders. */
  public Optional<BundleOrigin> bundle() {
    return bundle;
  }

  /** By id. */
  public SortedMap<String, CheckedRunbook> runbooks() {
    return runbooks;
  }

  public Optional<CheckedRunbook> find(String id) {
    return Optional.ofNullable(runbooks.get(id));
  }

  /** These runbooks, for tests that name them. */
  public TestedRunbooks tested() {
    return tested(runbooks);
  }

  private static TestedRunbooks tested(SortedMap<String, CheckedRunbook> runbooks) {
    return new TestedRunbooks() {
      @Override
      public Optional<PinnedRunbook> find(String id) {
        return Optional.ofNullable(runbooks.get(id)).map(CheckedRunbook::pin);
      }

      @Override
      public Optional<PinnedRunbook> find(String id, Target target) {
        return Optional.ofNullable(runbooks.get(id)).map(runbook -> runbook.on(target).pin());
      }

      @Override
      public List<String> ids() {
        return List.copyOf(runbooks.keySet());
      }
    };
  }

  /** Errors and warnings of all files, in the order of their names. */
  public List<Problem> problems() {
    return problems;
  }

  /** Those of {@link #problems} that the settings of tasuki.yml cause, by the id that they name. */
  public SortedMap<String, List<Problem>> problemsOfSettings() {
    return ofSettings;
  }

  /** The warnings about files that replace a shipped one without saying so. */
  public List<Problem> silentReplacements() {
    return problems.stream().filter(ReplacedFiles::isSilentReplacement).toList();
  }

  /** Errors in the files of the bundle itself, not in the shipped ones behind it. */
  public List<Problem> bundleErrors() {
    return problems.stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .filter(problem -> problem.place().file().startsWith(Bundle.PLACE))
        .toList();
  }

  /** The lines of all files, to render problems with. */
  public SourceTexts sources() {
    return sources;
  }
}
