package dev.tasuki.starter.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.FollowedBranch;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.library.ReloadAnswer;
import dev.tasuki.runbook.library.FileWatch;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.values.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The library, which is loaded beside whatever else starts, and then follows its source. */
public final class LibraryRunbooks implements Runbooks, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LibraryRunbooks.class);

  private final CompletableFuture<SourceFollower> follower;
  private final Optional<FileWatch> edits;
  private final Optional<PayloadStores> stores;
  private final ChangeListener listener = new ChangeListener();

  /** Two threads, so that a slow Git server does not hold up a change of the settings. */
  private final ScheduledExecutorService looking =
      new ScheduledThreadPoolExecutor(
          2, Thread.ofPlatform().name("tasuki-runbooks").daemon().factory());

  private LibraryRunbooks(
      TasukiConfiguration configuration,
      Beginning beginning,
      Optional<FileWatch> edits,
      Optional<PayloadStores> stores,
      Duration betweenLooks) {
    this.edits = edits;
    this.stores = stores;
    this.follower =
        CompletableFuture.supplyAsync(
            () -> begin(configuration, beginning),
            command -> Thread.ofPlatform().name("library").daemon().start(command));
    var _ =
        follower.whenComplete((_, failure) -> {
          if (failure != null) {
            LOG.error("the runbooks cannot be loaded; the starter does not get ready", failure);
          }
        });
    every(Duration.ofSeconds(1), this::followSettings);
    every(
        betweenLooks,
        it -> {
          it.look();
          it.share();
        });
  }

  /**
   * Begins to load the runbooks for a starter.
   *
   * @param betweenLooks after which a bundle, or a reload by another starter, is looked for
   * @param keptSince when {@code tasuki server} began, whose starter keeps the runbooks of folders
   *     when it is restarted
   * @throws RunbookException {@code BUNDLE_REFUSED} when the file of a bundle is damaged, or no
   *     reviewer signed it
   */
  public static LibraryRunbooks serving(
      TasukiConfiguration configuration,
      Secrets secrets,
      Duration betweenLooks,
      Optional<Instant> keptSince) {
    Optional<FollowedBranch> branch = configuration.branch();
    if (branch.isEmpty()
        && configuration.runbooks().isEmpty()
        && configuration.bundle().isEmpty()) {
      return load(configuration, betweenLooks);
    }
    PayloadStores stores = PayloadStores.of(configuration, secrets);
    Beginning beginning;
    if (branch.isPresent()) {
      beginning = Beginning.ofBranch(configuration, secrets, stores.store());
    } else if (configuration.bundle().isPresent()) {
      beginning = Beginning.local(configuration, secrets, stores.store());
    } else {
      beginning = Beginning.ofFolders(configuration, secrets, stores.store(), keptSince);
    }
    return new LibraryRunbooks(
        configuration,
        beginning,
        Optional.empty(),
        Optional.of(stores),
        branch.map(FollowedBranch::every).orElse(betweenLooks));
  }

  /**
   * Begins to load the runbooks that this machine has, and shares nothing with starters.
   *
   * @throws RunbookException as {@link #serving}
   */
  public static LibraryRunbooks load(TasukiConfiguration configuration, Duration betweenLooks) {
    Beginning.warnUnreviewed(configuration);
    return new LibraryRunbooks(
        configuration,
        Beginning.local(configuration, Secrets.ofThisProcess(), Optional.empty()),
        Optional.empty(),
        Optional.empty(),
        betweenLooks);
  }

  /**
   * For the sandbox: loads the configured folders, and again whenever a file in them changes. A
   * runbook that an edit breaks stays as it was.
   */
  public static LibraryRunbooks following(TasukiConfiguration configuration) {
    try {
      Optional<FileWatch> edits = Optional.of(new FileWatch(configuration.runbooks()));
      return new LibraryRunbooks(
          configuration,
          Beginning.local(configuration, Secrets.ofThisProcess(), Optional.empty()),
          edits,
          Optional.empty(),
          Duration.ofDays(1));
    } catch (IOException e) {
      throw new UncheckedIOException("the folders of the runbooks cannot be read", e);
    }
  }

  private SourceFollower begin(TasukiConfiguration configuration, Beginning beginning) {
    SourceFollower begun = new SourceFollower(beginning, configuration, listener);
    begun.preferLastGood();
    RunbookFiles files = begun.inForce().snapshot().files();
    if (files.origin().isPresent()) {
      listener.accept(new RunbookChange(files, "", Optional.empty()));
    }
    if (configuration.branch().isPresent()) {
      // Only with nothing kept does the starter wait for the Git server before it is ready.
      Executor when = files.origin().isPresent() ? looking : Runnable::run;
      when.execute(begun::look);
    }
    return begun;
  }

  /** An error is caught, so that the next round still runs. */
  private void every(Duration pause, Consumer<SourceFollower> round) {
    var _ =
        looking.scheduleWithFixedDelay(
            () -> {
              try {
                if (loaded()) {
                  round.accept(follower.join());
                }
              } catch (RuntimeException | StackOverflowError e) {
                LOG.error("the runbooks cannot be loaded again; the old ones stay", e);
              }
            },
            pause.toMillis(),
            pause.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  private void followSettings(SourceFollower begun) {
    if (edits.isEmpty()) {
      begun.inForce().followSettings();
      return;
    }
    try {
      begun.inForce().followEdits(edits.get());
    } catch (IOException e) {
      LOG.error("the runbooks cannot be loaded again; the old ones stay", e);
    }
  }

  private RunbookSnapshot current() {
    SourceFollower begun = follower.join();
    // In the sandbox, a runbook that is started right after saving uses the new version.
    edits.ifPresent(_ -> followSettings(begun));
    return begun.inForce().snapshot();
  }

  @Override
  public boolean loaded() {
    return follower.isDone() && !follower.isCompletedExceptionally();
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
  public SourceState state() {
    return loaded() ? follower.join().state() : SourceState.NONE;
  }

  @Override
  public ReloadAnswer reload(String person) {
    return follower.join().reload(person);
  }

  @Override
  public void onChange(Consumer<RunbookChange> next) {
    listener.set(next);
  }

  @Override
  public List<Diagnosis> leftOut() {
    return loaded() ? current().leftOut() : List.of();
  }

  @Override
  public List<Problem> faults() {
    return loaded() ? follower.join().inForce().checked().faults() : List.of();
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
    stores.ifPresent(PayloadStores::close);
  }
}
