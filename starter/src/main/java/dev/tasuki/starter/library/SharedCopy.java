package dev.tasuki.starter.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.KeptRunbooks;
import dev.tasuki.runbook.library.Acceptance;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This starter's use of the {@link KeptRunbooks}. A store that fails keeps no runbook from going
 * live: it is logged, and tried again at the next look. For one thread at a time.
 */
final class SharedCopy {
  private static final Logger LOG = LoggerFactory.getLogger(SharedCopy.class);

  private final Optional<KeptRunbooks> kept;
  private final TasukiConfiguration configuration;
  private final Secrets secrets;
  private Instant newest;
  private Optional<RunbookFiles> unwritten = Optional.empty();
  private String lastFailure = "";

  /**
   * Reads and writes nothing yet.
   *
   * @param kept absent where nothing is kept
   * @param since an older copy is ignored
   */
  SharedCopy(
      Optional<KeptRunbooks> kept,
      TasukiConfiguration configuration,
      Secrets secrets,
      Instant since) {
    this.kept = kept;
    this.configuration = configuration;
    this.secrets = secrets;
    this.newest = since;
  }

  /** What another starter, or this one before its restart, has put into force since. */
  Optional<RunbookFiles> newer() {
    try {
      Optional<KeptRunbooks.Copy> copy = kept.flatMap(it -> it.newerThan(newest));
      if (copy.isPresent()) {
        newest = copy.get().at();
        unwritten = Optional.empty();
      }
      // The operator may have withdrawn a permission since.
      return copy.map(KeptRunbooks.Copy::restored)
          .filter(files -> Acceptance.forbiddenReplacements(files, configuration).isEmpty());
    } catch (RunbookException e) {
      warn(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /** Keeps files that were read at that time, or a moment after the last copy if clocks differ. */
  void keep(RunbookFiles files, Instant read) {
    newest = read.isAfter(newest) ? read : newest.plusMillis(1);
    unwritten = Optional.of(files);
    flush();
  }

  void flush() {
    if (kept.isEmpty() || unwritten.isEmpty()) {
      return;
    }
    try {
      kept.get().write(unwritten.get(), newest, configuration.keys().signer(secrets));
      unwritten = Optional.empty();
      lastFailure = "";
    } catch (IOException | RunbookException e) {
      warn("the runbooks in force cannot be kept in the payload store: " + e.getMessage());
    }
  }

  private void warn(String failure) {
    if (!failure.equals(lastFailure)) {
      lastFailure = failure;
      LOG.warn("{}", failure);
    }
  }
}
