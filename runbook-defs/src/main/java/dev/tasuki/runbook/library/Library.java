package dev.tasuki.runbook.library;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.customise.Customised;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.TestedRunbooks;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All runbooks that are loaded, by id. A runbook in a folder hides the shipped one of the same id;
 * a file with errors is left out, and its problems are kept.
 */
public final class Library {
  private static volatile SoftReference<Library> onlyShipped = new SoftReference<>(null);

  private final SortedMap<String, CheckedRunbook> runbooks;
  private final List<Problem> problems;
  private final SortedMap<String, List<Problem>> ofSettings;
  private final List<Problem> ofFixes;
  private final SortedMap<String, Problem> unsound;
  private final SourceTexts sources;
  private final Set<String> chosen;

  private final Optional<BundleOrigin> bundle;

  private Library(
      SortedMap<String, CheckedRunbook> runbooks,
      List<Problem> problems,
      SortedMap<String, List<Problem>> ofSettings,
      List<Problem> ofFixes,
      SortedMap<String, Problem> unsound,
      SourceTexts sources,
      Set<String> chosen,
      Optional<BundleOrigin> bundle) {
    this.chosen = Set.copyOf(chosen);
    this.bundle = bundle;
    this.ofSettings = ofSettings;
    this.ofFixes = ofFixes;
    this.unsound = unsound;
    this.runbooks = Collections.unmodifiableSortedMap(runbooks);
    this.problems = List.copyOf(problems);
    this.sources = sources;
  }

  /**
   * Loads and checks the files of these folders ({@code *.yaml} and {@code *.yml}), and then the
   * shipped ones.
   */
  public static Library load(List<Path> folders, Catalogue catalogue) {
    return folders.isEmpty() && catalogue.equals(StandardCatalogue.get())
        ? shipped()
        : load(folders, catalogue, Optional.empty());
  }

  /** The shipped runbooks without any settings. They do not change while a process runs. */
  public static Library shipped() {
    Library library = onlyShipped.get();
    if (library == null) {
      library = load(List.of(), StandardCatalogue.get(), Optional.empty());
      onlyShipped = new SoftReference<>(library);
    }
    return library;
  }

  /**
   * Loads what this configuration names: its folders, or its bundle once that is verified, and then
   * the shipped ones.
   *
   * @param configuration under whose policy approvers must be able to pass the gates
   * @throws RunbookException {@code BUNDLE_REFUSED}
   */
  public static Library load(TasukiConfiguration configuration) {
    return configuration.bundle().isPresent()
        ? load(RunbookFiles.read(configuration), configuration)
        : load(configuration.runbooks(), configuration.catalogue(), Optional.of(configuration));
  }

  /** Loads files that were read earlier, and then the shipped ones. */
  public static Library load(RunbookFiles files, TasukiConfiguration configuration) {
    Problems problems = new Problems();
    problems.addAll(files.problems());
    return of(
        files.sources(),
        problems,
        configuration.catalogue(),
        Optional.of(configuration),
        Optional.of(configuration),
        files.bundle());
  }

  /** Loads these files and then the shipped ones, where there is no tasuki.yml. */
  public static Library unconfigured(List<SourceText> own) {
    return of(
        own,
        new Problems(),
        StandardCatalogue.get(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static Library load(
      List<Path> folders, Catalogue catalogue, Optional<TasukiConfiguration> configuration) {
    Problems problems = new Problems();
    return of(
        RunbookFolders.read(folders, problems),
        problems,
        catalogue,
        configuration,
        configuration,
        Optional.empty());
  }

  /** For tests: these folders with the settings of a configuration, but not its users or policy. */
  public static Library withSettings(
      List<Path> folders, Catalogue catalogue, Optional<TasukiConfiguration> settings) {
    if (settings.isEmpty()) {
      return load(folders, catalogue);
    }
    Problems problems = new Problems();
    return of(
        RunbookFolders.read(folders, problems),
        problems,
        catalogue,
        Optional.empty(),
        settings,
        Optional.empty());
  }

  /**
   * As {@link #withSettings}, with only the shipped files that the folders, the settings or these
   * tests may use. The hint for an unknown name therefore misses the others.
   */
  public static Library neededBy(
      List<SourceText> tests,
      List<Path> folders,
      Catalogue catalogue,
      Optional<TasukiConfiguration> settings) {
    Problems problems = new Problems();
    return of(
        RunbookFolders.read(folders, problems),
        problems,
        catalogue,
        Optional.empty(),
        settings,
        Optional.empty(),
        Optional.of(tests));
  }

  private static Library of(
      List<SourceText> own,
      Problems problems,
      Catalogue catalogue,
      Optional<TasukiConfiguration> configuration,
      Optional<TasukiConfiguration> settings,
      Optional<BundleOrigin> bundle) {
    return of(own, problems, catalogue, configuration, settings, bundle, Optional.empty());
  }

  private static Library of(
      List<SourceText> own,
      Problems problems,
      Catalogue catalogue,
      Optional<TasukiConfiguration> configuration,
      Optional<TasukiConfiguration> settings,
      Optional<BundleOrigin> bundle,
      Optional<List<SourceText>> onlyFor) {
    Set<String> chosen = ShippedFiles.chosen(configuration, problems);
    List<String> named = Customised.named(settings);
    List<SourceText> shipped =
        onlyFor.isPresent()
            ? ShippedFiles.needed(
                named, Stream.concat(own.stream(), onlyFor.get().stream()).toList())
            : ShippedFiles.needed(Stream.concat(chosen.stream(), named.stream()).toList(), own);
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
    List<Problem> ofFixes = FixSettingsCheck.problems(configuration, customised.runbooks());
    problems.addAll(ofFixes);
    SortedMap<String, CheckedRunbook> runbooks = new TreeMap<>(customised.runbooks());
    runbooks.values().removeIf(runbook -> unwanted.contains(runbook.source().file()));
    List<SourceText> all = new ArrayList<>(own);
    all.addAll(shipped);
    return new Library(
        runbooks,
        problems.sorted(),
        customised.problems(),
        ofFixes,
        checked.unsound(),
        new SourceTexts(all),
        chosen,
        bundle);
  }

  /** The actions of a configuration, or only the shipped ones if there is no configuration. */
  public static Catalogue catalogueOf(Optional<TasukiConfiguration> configuration) {
    return configuration.map(TasukiConfiguration::catalogue).orElseGet(StandardCatalogue::get);
  }

  /**
   * What decides which runbooks there are, their values and groups, whether their gates and forms
   * can be answered, and whether their scripts may run.
   */
  public static List<Object> basis(TasukiConfiguration configuration) {
    LiveSettings.Sections written = configuration.live().written();
    return List.of(
        written.people().members().keySet(),
        written.people().groups(),
        written.people().roles(),
        written.policy().gates(),
        written.runners(),
        written.starts().shipped(),
        written.starts().runbookSettings(),
        written.starts().fixes());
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

  /**
   * The ids of the shipped runbooks that are missing because {@code shipped} does not list them.
   */
  public Set<String> unlisted() {
    return ShippedFiles.folders().keySet().stream()
        .filter(id -> !chosen.contains(id) && !runbooks.containsKey(id))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** See {@link FilesChecker.Checked#unsound}. */
  public SortedMap<String, Problem> unsound() {
    return unsound;
  }

  /** These runbooks, for tests that name them. */
  public TestedRunbooks tested() {
    return tested(runbooks, unsound);
  }

  static TestedRunbooks tested(
      SortedMap<String, CheckedRunbook> runbooks, Map<String, Problem> unsound) {
    return new TestedRunbooks() {
      // Each case asks for its runbook again.
      private final Map<CheckedRunbook, PinnedRunbook> pins = new ConcurrentHashMap<>();

      private PinnedRunbook pin(CheckedRunbook runbook) {
        return pins.computeIfAbsent(runbook, CheckedRunbook::pin);
      }

      @Override
      public Optional<PinnedRunbook> find(String id) {
        return Optional.ofNullable(runbooks.get(id)).map(this::pin);
      }

      @Override
      public Optional<PinnedRunbook> find(String id, Target target) {
        return Optional.ofNullable(runbooks.get(id)).map(runbook -> pin(runbook.on(target)));
      }

      @Override
      public Optional<Text> whyLeftOut(String id) {
        return Optional.ofNullable(unsound.get(id)).map(cause -> LeftOutRunbooks.why(id, cause));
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

  /** Those of {@link #problems} that are in the section {@code fixes} of tasuki.yml. */
  public List<Problem> problemsOfFixes() {
    return ofFixes;
  }

  /** The warnings about files that replace a shipped one without saying so. */
  public List<Problem> silentReplacements() {
    return problems.stream().filter(ReplacedFiles::isSilentReplacement).toList();
  }

  /** The lines of all files, to render problems with. */
  public SourceTexts sources() {
    return sources;
  }
}
