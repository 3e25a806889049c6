package dev.tasuki.starter.library;

import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.library.ReloadAnswer;
import dev.tasuki.runbook.library.BranchCommit;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offers what a source has to the runbooks in force, and remembers why it was refused. */
final class SourceFollower {
  private static final Logger LOG = LoggerFactory.getLogger(LibraryRunbooks.class);

  private final RunbookSource source;
  private final SharedCopy copy;
  private final SharedCopy lastGood;
  private final RunbooksInForce inForce;
  private final TasukiConfiguration configuration;
  private final Consumer<RunbookChange> listener;
  private volatile Optional<SourceState.Refusal> refused = Optional.empty();
  private volatile Optional<SourceState.Outage> unreadable = Optional.empty();

  /** The settings under which files were refused; others may be what those files wait for. */
  private LiveSettings.Sections refusedUnder;

  /** The files that were offered last. Of folders, no others go live without a reload. */
  private RunbookFiles offered = RunbookFiles.NONE;

  /** The files that this starter has last stored as good. */
  private RunbookFiles keptAsGood = RunbookFiles.NONE;

  SourceFollower(
      Beginning beginning, TasukiConfiguration configuration, Consumer<RunbookChange> listener) {
    this.source = beginning.source();
    this.copy = beginning.copy();
    this.lastGood = beginning.lastGood();
    this.refusedUnder = configuration.live().written();
    this.inForce = new RunbooksInForce(beginning.files().get(), configuration);
    this.configuration = configuration;
    this.listener = listener;
  }

  RunbooksInForce inForce() {
    return inForce;
  }

  SourceState state() {
    RunbookFiles files = inForce.snapshot().files();
    return new SourceState(files.bundle(), files.commit(), refused, unreadable);
  }

  /**
   * Keeps a restart from putting refused files into force. Without good files to go back to, as
   * after an upgrade, those that load stay.
   */
  synchronized void preferLastGood() {
    CheckedFiles found = inForce.checked();
    if (found.hasAnyError()) {
      lastGood
          .newer()
          .map(files -> CheckedFiles.of(files, configuration))
          .filter(good -> good.errors().isEmpty())
          .ifPresent(good -> goBack(found, good));
    }
    keepIfGood();
  }

  private void goBack(CheckedFiles found, CheckedFiles good) {
    List<Problem> errors = found.errorsInPlaceOf(good::library);
    if (!errors.isEmpty()) {
      var _ = inForce.load(good.files());
      offered = found.files();
      refused = Optional.of(SourceState.Refusal.of(offered, errors));
      LOG.error("the last good runbooks stay in force: {}", refused.get().why().english());
    }
  }

  private void keepIfGood() {
    CheckedFiles now = inForce.checked();
    if (now.errors().isEmpty() && !now.files().equals(keptAsGood)) {
      keptAsGood = now.files();
      lastGood.keep(keptAsGood, Instant.now());
    }
  }

  /** One look of the starter's own. What goes wrong is logged once, and kept in the state. */
  synchronized void look() {
    Optional<Text> before = state().problem();
    try {
      boolean again = refused.isPresent() && !refusedUnder.equals(configuration.live().written());
      Instant now = Instant.now();
      read(again).filter(this::isNew).ifPresent(files -> offer(files, now, ""));
    } catch (RunbookException e) {
      if (!state().problem().equals(before)) {
        LOG.error(
            "{}: what the source has is refused, and the runbooks before stay in force: {}",
            e.error().id(),
            e.getMessage());
      }
    } catch (RuntimeException | StackOverflowError e) {
      refuse(Optional.empty(), CauseText.message(e));
      LOG.error("other runbooks cannot be loaded, by a mistake of Tasuki; the old ones stay", e);
    }
  }

  /** Takes over a reload of another starter, or a good commit that this one has missed. */
  synchronized void share() {
    copy.flush();
    lastGood.flush();
    keepIfGood();
    if (isFolders() || state().problem().isPresent()) {
      copy.newer().ifPresent(this::takeOver);
    }
  }

  /**
   * Reads the source now.
   *
   * @throws RunbookException if nothing has changed because of an error
   */
  synchronized ReloadAnswer reload(String person) {
    Instant now = Instant.now();
    return offer(read(true).orElseThrow(), now, person);
  }

  private boolean isFolders() {
    return configuration.branch().isEmpty() && configuration.bundle().isEmpty();
  }

  private Optional<RunbookFiles> read(boolean asked) {
    try {
      Optional<RunbookFiles> files = source.look(asked);
      unreadable = Optional.empty();
      return files;
    } catch (RunbookException e) {
      Instant since = unreadable.map(SourceState.Outage::since).orElseGet(Instant::now);
      unreadable = Optional.of(new SourceState.Outage(since, e.text()));
      throw e;
    }
  }

  private boolean isNew(RunbookFiles files) {
    if (isFolders()) {
      refusedUnder = configuration.live().written();
      return files.texts().equals(offered.texts());
    }
    if (files.origin().equals(inForce.snapshot().files().origin())) {
      refused = Optional.empty();
      return false;
    }
    return true;
  }

  private ReloadAnswer offer(RunbookFiles files, Instant read, String person) {
    refusedUnder = configuration.live().written();
    offered = files;
    ReloadAnswer changes;
    try {
      changes = inForce.offer(files);
    } catch (RunbookException e) {
      refuse(files.commit(), e.text());
      throw e;
    }
    copy.keep(files, read);
    keepIfGood();
    refused = Optional.empty();
    tell(new RunbookChange(files, person, Optional.of(changes)));
    return changes;
  }

  private void refuse(Optional<BranchCommit> commit, Text why) {
    refused = Optional.of(new SourceState.Refusal(commit, why));
  }

  private void takeOver(RunbookFiles files) {
    if (isFolders()) {
      refused = Optional.empty();
    }
    if (isFolders() || !files.origin().equals(inForce.snapshot().files().origin())) {
      tell(new RunbookChange(files, "", Optional.of(inForce.load(files))));
    }
  }

  private void tell(RunbookChange change) {
    LOG.info(
        "runbooks were reloaded{}: {}",
        change.person().isEmpty() ? "" : " by " + change.person(),
        change.text());
    listener.accept(change);
  }
}
