package dev.tasuki.starter.library;

import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.library.BundleOrigin;
import dev.tasuki.runbook.library.FileWatch;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Severity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The library, read beside whatever else starts; a bundle is read again, as a whole, when another
 * one lies in its place. A runbook with errors is left out at the start and its problems are
 * logged: it must not keep the others from running.
 */
public final class LibraryRunbooks implements Runbooks, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LibraryRunbooks.class);
  private static final String PRODUCTION = "production";

  private final CompletableFuture<RunbookSnapshot> first;
  private final Optional<BundleWatch> watch;
  private final ScheduledExecutorService looking;
  private final Optional<FileWatch> folders;
  private final Runnable again;
  private List<Object> checkedAgainst;
  private volatile Consumer<BundleOrigin> listener = _ -> {};
  private volatile Optional<RunbookSnapshot> replaced = Optional.empty();

  private LibraryRunbooks(
      Supplier<Library> library,
      TasukiConfiguration configuration,
      Optional<BundleWatch> watch,
      Optional<FileWatch> folders,
      Duration betweenLooks) {
    Locale language = configuration.language();
    this.checkedAgainst = basis(configuration);
    this.folders = folders;
    this.again = () -> checkAgain(library, configuration);
    Executor once = command -> Thread.ofPlatform().name("library").daemon().start(command);
    this.first = CompletableFuture.supplyAsync(() -> read(library, language), once);
    var _ =
        first.whenComplete(
            (_, failure) -> {
              if (failure != null) {
                LOG.error("the runbooks cannot be loaded; the starter does not get ready", failure);
              }
            });
    this.watch = watch;
    this.looking =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("tasuki-bundle").daemon().factory());
    var _ = looking.scheduleWithFixedDelay(again, 1, 1, TimeUnit.SECONDS);
    watch.ifPresent(
        bundle -> {
          var _ =
              looking.scheduleWithFixedDelay(
                  () -> look(bundle),
                  betweenLooks.toMillis(),
                  betweenLooks.toMillis(),
                  TimeUnit.MILLISECONDS);
        });
  }

  /**
   * Begins to load the runbooks of the configured folders or bundle, and the shipped ones.
   *
   * @param betweenLooks after which it is looked whether another bundle lies there
   * @throws dev.tasuki.problem.RunbookException {@code BUNDLE_REFUSED} when the bundle is damaged,
   *     or no reviewer signed it
   */
  public static LibraryRunbooks load(TasukiConfiguration configuration, Duration betweenLooks) {
    if (configuration.bundle().isEmpty()) {
      warnUnreviewed(configuration);
      return new LibraryRunbooks(
          () -> Library.load(configuration),
          configuration,
          Optional.empty(),
          Optional.empty(),
          betweenLooks);
    }
    Path file = configuration.bundle().get();
    BundleWatch watch = BundleWatch.begin(file, configuration);

    return new LibraryRunbooks(
        () -> Library.load(watch.inForce(), configuration),
        configuration,
        Optional.of(watch),
        Optional.empty(),
        betweenLooks);
  }

  /**
   * For the sandbox: loads the configured folders, and again whenever a file in them changes. A
   * runbook that an edit breaks stays as it was.
   */
  public static LibraryRunbooks following(TasukiConfiguration configuration) {
    try {
      return new LibraryRunbooks(
          () -> Library.load(configuration),
          configuration,
          Optional.empty(),
          Optional.of(new FileWatch(configuration.runbooks())),
          Duration.ZERO);
    } catch (IOException e) {
      throw new UncheckedIOException("the folders of the runbooks cannot be read", e);
    }
  }

  private static void warnUnreviewed(TasukiConfiguration configuration) {
    boolean production =
        Stream.concat(
                configuration.clusters().values().stream().map(ClusterSettings::environment),
                configuration.accounts().values().stream().map(Account::environment))
            .anyMatch(PRODUCTION::equals);
    if (production && !configuration.runbooks().isEmpty()) {
      LOG.warn(
          "runbooks come from folders, and whoever can write there changes what runs in production;"
              + " have them reviewed and signed (tasuki bundle FOLDER --key FILE --key-id ID --out"
              + " FILE), and write runbooks: { bundle: FILE } into tasuki.yml (docs/operate/security.md)");
    }
  }

  @Override
  public boolean loaded() {
    return replaced.isPresent() || (first.isDone() && !first.isCompletedExceptionally());
  }

  @Override
  public List<StartableRunbook> all() {
    return List.copyOf(current().runbooks().values());
  }

  @Override
  public Optional<StartableRunbook> find(String id) {
    return Optional.ofNullable(current().runbooks().get(id));
  }

  @Override
  public Optional<BundleOrigin> bundleInForce() {
    return loaded() ? current().bundle() : Optional.empty();
  }

  @Override
  public void onBundle(Consumer<BundleOrigin> listener) {
    this.listener = listener;
    var _ = first.thenRun(() -> bundleInForce().ifPresent(listener));
  }

  @Override
  public Optional<String> bundleRefused() {
    return watch.flatMap(BundleWatch::refused);
  }

  @Override
  public List<Diagnosis> leftOut() {
    return loaded() ? current().leftOut() : List.of();
  }

  @Override
  public Optional<Problem> errorOf(String id) {
    return Optional.ofNullable(current().unsound().get(id));
  }

  @Override
  public boolean isUnlisted(String id) {
    return current().unlisted().contains(id);
  }

  @Override
  public Optional<Diagnosis> unlistedFixes() {
    return loaded() ? current().unlistedFixes() : Optional.empty();
  }

  /** Looks no more; what is loaded stays. */
  @Override
  public void close() {
    looking.shutdownNow();
  }

  private RunbookSnapshot current() {
    // Reload first, so that a runbook started right after saving uses the new version.
    folders.ifPresent(_ -> again.run());
    return replaced.orElseGet(first::join);
  }

  /**
   * What decides which runbooks there are, their values and groups, and whether its gates and forms
   * can be answered.
   */
  private static List<Object> basis(TasukiConfiguration configuration) {
    LiveSettings.Sections written = configuration.live().written();
    return List.of(
        written.people().members().keySet(),
        written.people().groups(),
        written.people().roles(),
        written.policy().gates(),
        written.starts().shipped(),
        written.starts().runbookSettings(),
        written.starts().fixes());
  }

  /** After a reload of tasuki.yml, the runbooks are what a restart would make them. */
  private synchronized void checkAgain(
      Supplier<Library> library, TasukiConfiguration configuration) {
    if (!first.isDone()) {
      return;
    }
    try {
      List<Object> basis = basis(configuration);
      boolean edited = folders.isPresent() && folders.get().changed().isPresent();
      if (edited || !basis.equals(checkedAgainst)) {
        checkedAgainst = basis;
        RunbookSnapshot next = read(library, configuration.language());
        replaced =
            Optional.of(
                folders.isPresent() && loaded()
                    ? next.keepingBroken(replaced.orElseGet(first::join))
                    : next);
      }
    } catch (IOException | RuntimeException e) {
      LOG.error("the runbooks cannot be loaded again; the old ones stay", e);
    }
  }

  /** Checks for a new bundle. Errors are caught so that the next check still runs. */
  private void look(BundleWatch bundle) {
    if (!first.isDone()) {
      return;
    }
    try {
      bundle
          .look()
          .ifPresent(
              snapshot -> {
                snapshot.bundle().ifPresent(listener);
                replaced = Optional.of(snapshot);
              });
    } catch (RuntimeException e) {
      LOG.error("another bundle cannot be loaded, by a mistake of Tasuki; the old one stays", e);
    }
  }

  /** A team with one approver would get the same warning for every gate. */
  private static List<Problem> withoutRepeats(List<Problem> problems) {
    Set<String> warned = new HashSet<>();
    return problems.stream()
        .filter(
            one ->
                one.code() != RunbookError.GATE_UNPASSABLE
                    || one.severity() == Severity.ERROR
                    || warned.add(one.message()))
        .toList();
  }

  private static RunbookSnapshot read(Supplier<Library> from, Locale language) {
    Library library = from.get();
    if (!library.problems().isEmpty()) {
      LOG.warn(
          "runbooks have problems; those with errors are not loaded:\n{}",
          ProblemRenderer.text(withoutRepeats(library.problems()), library.sources()));
    }
    RunbookSnapshot snapshot = RunbookSnapshot.of(library, language);
    LOG.info(
        "{} runbooks are loaded{}",
        snapshot.runbooks().size(),
        snapshot.bundle().map(bundle -> ", of the bundle " + bundle.text()).orElse(""));
    return snapshot;
  }
}
