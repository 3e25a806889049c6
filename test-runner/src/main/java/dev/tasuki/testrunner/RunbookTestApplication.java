package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.runbook.library.FileWatch;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.testrunner.result.CaseResult;
import dev.tasuki.testrunner.result.Coverage;
import dev.tasuki.testrunner.result.FileResult;
import dev.tasuki.testrunner.result.JunitReport;
import dev.tasuki.testrunner.result.RunbookTestJson;
import dev.tasuki.testrunner.result.RunbookTestText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.TerminalLanguage;
import dev.tasuki.values.message.Text;
import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * {@code test [OPTIONS] [PATH…]}, as {@code usage} in the messages says it.
 *
 * <p>Ends with 0 when every case passed, 1 when one did not or a file is wrong, 2 on wrong usage.
 */
public final class RunbookTestApplication {
  /** Few cases run at once, since the heap is small. */
  private static final int AT_ONCE = Math.min(4, Runtime.getRuntime().availableProcessors());

  private final PrintStream out;
  private final RunbookTestText text;
  private final boolean live;
  private final RunbookTestOptions options;
  private final Map<String, String> environment;

  private RunbookTestApplication(
      PrintStream out,
      RunbookTestText text,
      boolean live,
      RunbookTestOptions options,
      Map<String, String> environment) {
    this.environment = environment;
    this.out = out;
    this.text = text;
    this.live = live;
    this.options = options;
  }

  /** Runs it and ends this JVM. */
  public static void main(String[] arguments) {
    InternalErrors.exitOnUncaught(System.err);
    // No logger is wired here, which SLF4J would warn about.
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    boolean terminal =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    System.exit(run(List.of(arguments), System.getenv(), terminal, System.out));
  }

  /** Runs it and gives the exit code. */
  public static int run(
      List<String> arguments, Map<String, String> environment, boolean terminal, PrintStream to) {
    PrintStream out = new PrintStream(to, true, StandardCharsets.UTF_8);
    boolean live = terminal && !environment.getOrDefault("TERM", "dumb").equals("dumb");
    boolean color = live && environment.getOrDefault("NO_COLOR", "").isEmpty();
    RunbookTestText text = new RunbookTestText(TerminalLanguage.of(environment), color);
    Optional<RunbookTestOptions> options = RunbookTestOptions.of(arguments);
    if (options.isEmpty()) {
      out.println(Text.of("tested.usage").in(text.language()));
      return 2;
    }
    try (ExecutorService runners = Executors.newFixedThreadPool(AT_ONCE)) {
      RunbookTestApplication application =
          new RunbookTestApplication(
              out, text, live && !options.get().json(), options.get(), environment);
      return options.get().watch() ? application.watch(runners) : application.once(runners);
    } catch (RunbookException e) {
      out.println(e.error().id() + ": " + e.text().in(text.language()));
      return e.error() == RunbookError.USAGE_WRONG ? 2 : 1;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int watch(Executor runners) throws IOException {
    List<Path> watched = new ArrayList<>(options.paths());
    watched.addAll(options.folders());
    FileWatch changes = new FileWatch(watched);
    while (true) {
      try {
        var _ = once(runners);
      } catch (RunbookException e) {
        // A file that is being written may be gone or broken for a moment.
        out.println(e.error().id() + ": " + e.text().in(text.language()));
      }
      out.println(Text.of("tested.watching").in(text.language()));
      Optional<Path> changed = changes.await();
      if (changed.isEmpty()) {
        return 0;
      }
      out.println(Text.of("tested.changed", changed.get()).in(text.language()));
    }
  }

  private int once(Executor runners) throws IOException {
    long begin = System.nanoTime();
    Optional<TasukiConfiguration> settings = settings();
    Catalogue catalogue = Library.catalogueOf(settings);
    if (options.onlyActions()) {
      settings = Optional.empty();
      catalogue = catalogue.with(HttpRequest.CONTRACT);
    }
    List<RunbookTestFile> files =
        RunbookTestSuite.read(options.paths(), options.folders(), catalogue, settings);
    checkNames(files);
    List<RunbookTestFile> wanted =
        files.stream()
            .filter(file ->
                options.cases().isEmpty()
                    || file.test().isEmpty()
                    || !file.cases(options.cases()).isEmpty())
            .toList();
    List<FileResult> results = new ArrayList<>();
    List<List<CompletableFuture<CaseResult>>> playing = new ArrayList<>();
    for (int i = 0; i < wanted.size(); i++) {
      // One file ahead, so that no core idles while the last case of a file ends.
      while (playing.size() < Math.min(i + 2, wanted.size())) {
        playing.add(begin(wanted.get(playing.size()), catalogue, runners));
      }
      results.add(report(wanted.get(i), playing.get(i)));
    }
    Duration took = Duration.ofNanos(System.nanoTime() - begin);
    if (options.report().isPresent()) {
      new JunitReport(new RunbookTestText(Locale.ENGLISH, false))
          .write(options.report().get(), results);
    }
    Optional<String> shortOf = text.shortOf(results, options.leastCoverage());
    if (options.json()) {
      out.print(RunbookTestJson.of(results));
    } else {
      if (files.isEmpty()) {
        out.println(Text.of("tested.none").in(text.language()));
      }
      shortOf.ifPresent(out::print);
      out.print(text.summary(results, took));
    }
    boolean good =
        !files.isEmpty()
            && shortOf.isEmpty()
            && results.stream().noneMatch(one -> one.failed() > 0 || RunbookTestText.broken(one));
    return good ? 0 : 1;
  }

  /** Read for each round, so that a watch follows the file. */
  private Optional<TasukiConfiguration> settings() {
    return options
        .settings()
        .map(file -> ConfigurationReader.read(file, new TreeMap<>(environment)))
        .map(loaded ->
            loaded
                .configuration()
                .orElseThrow(() ->
                    new RunbookException(
                        RunbookError.CONFIGURATION_INVALID, Text.literal(loaded.text().strip()))));
  }

  private void checkNames(List<RunbookTestFile> files) {
    for (String name : options.cases()) {
      if (files.stream().allMatch(file -> file.cases(List.of(name)).isEmpty())
          && files.stream().noneMatch(file -> file.test().isEmpty())) {
        throw new RunbookException(
            RunbookError.USAGE_WRONG,
            Text.literal(Text.of("tested.case.none", name).in(text.language())));
      }
    }
  }

  private List<CompletableFuture<CaseResult>> begin(
      RunbookTestFile file, Catalogue catalogue, Executor runners) {
    return file.cases(options.cases()).stream()
        .map(test -> {
          PinnedRunbook runbook = file.runbookOf(test);
          return CompletableFuture.supplyAsync(
              () -> RunbookTestRunner.play(runbook, test, catalogue), runners);
        })
        .toList();
  }

  private FileResult report(RunbookTestFile file, List<CompletableFuture<CaseResult>> playing) {
    print(text.head(file));
    print(text.problems(file));
    List<CaseResult> cases = new ArrayList<>();
    Optional<Coverage> coverage = file.runbook().map(Coverage::new);
    var tests = file.cases(options.cases());
    for (int i = 0; i < tests.size(); i++) {
      progress("  … " + tests.get(i).name());
      CaseResult result = result(playing.get(i));
      result.view().ifPresent(view -> coverage.ifPresent(all -> all.add(view)));
      cases.add(result);
      progress("");
      print(text.result(result));
    }
    FileResult result = new FileResult(file, cases, coverage);
    print(text.coverage(result));
    return result;
  }

  private static CaseResult result(CompletableFuture<CaseResult> playing) {
    try {
      return playing.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RunbookException known ? known : e;
    }
  }

  private void print(String said) {
    if (!options.json()) {
      out.print(said);
      out.flush();
    }
  }

  /** Prints a progress line that the next output overwrites. */
  private void progress(String said) {
    if (live) {
      out.print("\r\u001b[K" + said);
      out.flush();
    }
  }
}
