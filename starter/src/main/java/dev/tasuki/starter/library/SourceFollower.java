package dev.tasuki.starter.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.library.ReloadAnswer;
import dev.tasuki.runbook.library.BranchCommit;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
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
  private final RunbooksInForce inForce;
  private final TasukiConfiguration configuration;
  private final Consumer<RunbookChange> listener;
  private volatile Optional<SourceState.Refusal> refused = Optional.empty();
  private volatile Optional<SourceState.Outage> unreadable = Optional.empty();

  /** The settings under which files were refused; others may be what those files wait for. */
  private List<Object> refusedUnder = List.of();

  SourceFollower(
      RunbookSource source,
      SharedCopy copy,
      RunbooksInForce inForce,
      TasukiConfiguration configuration,
      Consumer<RunbookChange> listener) {
    this.source = source;
    this.copy = copy;
    this.inForce = inForce;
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

  /** One look of the starter's own. What goes wrong is logged once, and kept in the state. */
  synchronized void look() {
    Optional<Text> before = state().problem();
    try {
      boolean again = refused.isPresent() && !refusedUnder.equals(Library.basis(configuration));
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
    if (files.origin().equals(inForce.snapshot().files().origin())) {
      refused = Optional.empty();
      return false;
    }
    return true;
  }

  private ReloadAnswer offer(RunbookFiles files, Instant read, String person) {
    refusedUnder = Library.basis(configuration);
    ReloadAnswer changes;
    try {
      changes = inForce.offer(files);
    } catch (RunbookException e) {
      refuse(files.commit(), e.text());
      throw e;
    }
    copy.keep(files, read);
    refused = Optional.empty();
    tell(new RunbookChange(files, person, Optional.of(changes)));
    return changes;
  }

  /** Whoever asks for a reload of folders gets the errors, and nothing waits to be loaded. */
  private void refuse(Optional<BranchCommit> commit, Text why) {
    if (!isFolders()) {
      refused = Optional.of(new SourceState.Refusal(commit, why));
    }
  }

  private void takeOver(RunbookFiles files) {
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
