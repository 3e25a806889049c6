package dev.tasuki.cli.author;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.OutputCommand;
import dev.tasuki.cli.repository.AnnotationOptions;
import dev.tasuki.cli.repository.ServerFiles;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.Protections;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.start.RefusedStarts;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.copy.CopyCheck;
import dev.tasuki.runbook.library.Acceptance;
import dev.tasuki.runbook.library.Bundle;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runbook.library.RunbookFolders;
import dev.tasuki.runbook.library.ServiceTiers;
import dev.tasuki.runbook.library.SingleFiles;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.values.error.RunbookError;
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
import picocli.CommandLine.Mixin;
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

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Checks this tasuki.yml and, without a PATH, the runbooks that it loads.")
  @Nullable Path config;

  @Mixin AnnotationOptions annotations = new AnnotationOptions();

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
    if (around.isPresent() && checksWholeConfiguration()) {
      checkAsServer(around.get());
    } else {
      checkFiles(Path.of(""), around.map(TasukiConfiguration::runbooks).orElse(List.of()), around);
      around.ifPresent(configuration ->
          problems.addAll(
              Acceptance.forbiddenReplacements(
                  RunbookFiles.of(files, new Problems()), configuration)));
    }
    long errors = problems.stream().filter(p -> p.severity() == Severity.ERROR).count();
    terminal().print(output == Output.json ? ProblemRenderer.json(problems) + "\n" : told(errors));
    annotations.write(problems, this);
    return errors == 0 ? ExitCode.DONE : ExitCode.NO;
  }

  /** For single files, a tasuki.yml without targets may be there only to name plug-ins. */
  private List<Problem> refusedStarts(
      CheckedRunbook runbook, Optional<TasukiConfiguration> around) {
    return around
        .map(configuration -> new RefusedStarts(configuration, runbook))
        .filter(starts -> starts.hasTarget() || checksWholeConfiguration())
        .map(starts -> starts.problems(terminal().clock().instant()))
        .orElse(List.of());
  }

  private Stream<Problem> renewals(CheckedRunbook runbook, Optional<TasukiConfiguration> around) {
    Secrets secrets = Secrets.of(terminal().environment());
    return around.stream()
        .map(configuration ->
            new StandingRenewals(configuration, secrets, terminal().clock().instant()))
        .flatMap(renewals -> renewals.warnings(runbook).stream());
  }

  /** The tasuki.yml of {@code --config}, or else the first one among the paths. */
  private Optional<Path> namedConfiguration() {
    return Optional.ofNullable(config)
        .or(() -> paths.stream().filter(path -> path.endsWith(CONFIGURATION)).findFirst());
  }

  private boolean checksWholeConfiguration() {
    return namedConfiguration().isPresent()
        && paths.stream().allMatch(path -> path.endsWith(CONFIGURATION));
  }

  private void checkAsServer(TasukiConfiguration configuration) throws IOException {
    Optional<ServerFiles> loaded =
        ServerFiles.read(namedConfiguration().orElseThrow(), configuration);
    if (loaded.isEmpty()) {
      terminal()
          .complain(text("repository.no-checkout", configuration.branch().orElseThrow().title()));
      return;
    }
    files.addAll(loaded.get().files().sources());
    files.forEach(file -> sources.put(file.file(), file));
    checkFiles(loaded.get().root(), List.of(), Optional.of(configuration));
    List<Problem> reported = List.copyOf(problems);
    loaded.get().refusals().stream()
        .filter(refusal ->
            reported.stream()
                .noneMatch(one ->
                    one.place().equals(refusal.place()) && one.text().equals(refusal.text())))
        .forEach(problems::add);
  }

  private void checkFiles(Path root, List<Path> folders, Optional<TasukiConfiguration> around)
      throws IOException {
    problems.addAll(
        SingleFiles.check(
            files,
            folders,
            around,
            runbook ->
                Stream.concat(refusedStarts(runbook, around).stream(), renewals(runbook, around))
                    .toList()));
    for (SourceText file : files) {
      if (!file.file().startsWith(Bundle.PLACE)) {
        problems.addAll(CopyCheck.warnings(root.resolve(file.file())));
      }
    }
  }

  private void check(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      folder(path);
    } else if (!Files.exists(path)) {
      throw new CliException(ExitCode.NO, text("cli.check.none", path));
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
    loaded.configuration().ifPresent(read -> problems.addAll(read.ownActions().problems()));
    loaded.configuration().ifPresent(read -> problems.addAll(ServiceTiers.check(read.systems())));
    loaded.configuration().flatMap(read -> unprotected(read, file)).ifPresent(problems::add);
    loaded
        .configuration()
        .ifPresent(read ->
            read.people()
                .duty()
                .values()
                .forEach(schedule ->
                    schedule
                        .gapAhead(terminal().clock().instant(), Place.ofFile(file.toString()))
                        .ifPresent(problems::add)));
  }

  /** A file without keys is no server's, or is yet to be set up. */
  private Optional<Problem> unprotected(TasukiConfiguration read, Path file) {
    Place place = Place.ofFile(file.toString());
    return Protections.missing(read, terminal().clock().instant())
        .filter(_ -> !read.keys().verifying().isEmpty())
        .map(what -> Problem.warning(RunbookError.INSTALLATION_UNPROTECTED, place, what))
        .map(warning -> warning.withHint(Protections.fix()));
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
      for (Path file :
          RunbookFolders.notCarried(found.filter(RunbookFolders::isYaml).sorted().toList())) {
        file(file, RunbookFolders::isOfTheLanguage);
      }
    }
  }

  /**
   * Returns the configuration, if any. It locates blocks, guards and child runbooks outside the
   * given files, and has the policy under which approvers must be able to pass the gates.
   */
  private Optional<TasukiConfiguration> around() {
    Optional<Path> file = terminal().configurationFile(namedConfiguration());
    if (file.isEmpty()) {
      return Optional.empty();
    }
    Loaded loaded = ConfigurationReader.read(file.get(), terminal().environment());
    loaded.source().ifPresent(source -> sources.putIfAbsent(source.file(), source));
    if (loaded.configuration().isEmpty() && namedConfiguration().isEmpty()) {
      terminal().complain(text("cli.check.unread", file.get()));
    }
    return loaded.configuration();
  }

  private String told(long errors) {
    String shown =
        ProblemRenderer.text(problems, new SourceTexts(sources.values()), terminal().language());
    List<String> counts = new ArrayList<>();
    if (errors > 0) {
      counts.add(text("cli.check.errors", errors));
    }
    if (problems.size() > errors) {
      counts.add(text("cli.check.warnings", problems.size() - errors));
    }
    if (counts.isEmpty()) {
      if (!checksWholeConfiguration()) {
        return good() + "\n";
      }
      return (files.isEmpty() ? "" : good() + "\n")
          + text("cli.check.configuration", namedConfiguration().orElseThrow())
          + "\n";
    }
    return shown + "\n" + String.join(", ", counts) + "\n";
  }

  /** How many files of each kind were checked. */
  private String good() {
    SortedMap<FileKind, Integer> counts = new TreeMap<>();
    files.forEach(
        file -> counts.merge(RunbookFolders.kind(file).orElse(FileKind.RUNBOOK), 1, Integer::sum));
    if (counts.isEmpty()) {
      return text("cli.check.nothing");
    }
    List<String> parts = new ArrayList<>();
    counts.forEach((kind, count) -> parts.add(text("cli.check.kind." + kind.word(), count)));
    return text(
        "cli.check.good",
        String.join(terminal().language().equals(Locale.JAPANESE) ? "、" : ", ", parts));
  }
}
