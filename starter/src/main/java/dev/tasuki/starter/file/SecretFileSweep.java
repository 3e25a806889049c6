package dev.tasuki.starter.file;

import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runs.file.SecretFiles;
import dev.tasuki.runs.file.StoredSecretFiles;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the secret files of runs that have ended. It asks Temporal, so it does not matter how a
 * run has ended, or whether a worker was there. A standby does the same in its own store.
 */
@Singleton
public final class SecretFileSweep {
  private static final Logger LOG = LoggerFactory.getLogger(SecretFileSweep.class);

  /** On a standby, files can arrive before their run, or before the note that names it. */
  private static final Duration UNKNOWN_KEPT = Duration.ofDays(1);

  private final Optional<SharedStore> store;
  private final Function<String, RunPresence> presence;
  private final InstantSource clock;

  /** Since when no run has been found for the files, by their prefix. */
  private final Map<String, Instant> unknownSince = new HashMap<>();

  private volatile Optional<Diagnosis> warning = Optional.empty();

  @Inject
  SecretFileSweep(PayloadStores payloads, TemporalRuns temporal, Clock clock) {
    this(payloads.store(), temporal::presence, clock);
  }

  SecretFileSweep(
      Optional<SharedStore> store, Function<String, RunPresence> presence, InstantSource clock) {
    this.store = store;
    this.presence = presence;
    this.clock = clock;
  }

  @Scheduled(initialDelay = "10s", fixedDelay = "30s")
  void sweep() {
    try {
      List<StoredSecretFiles> all = store.isEmpty() ? List.of() : StoredSecretFiles.in(store.get());
      unknownSince.keySet().retainAll(all.stream().map(StoredSecretFiles::prefix).toList());
      List<Diagnosis> problems = new ArrayList<>();
      for (StoredSecretFiles files : all) {
        if (areUnneeded(files)) {
          delete(files).ifPresent(problems::add);
        }
      }
      Optional<Diagnosis> problem = problems.stream().findFirst();
      problem.filter(_ -> warning.isEmpty()).ifPresent(it -> LOG.warn("{}", it.line()));
      warning = problem;
    } catch (IOException | RunbookException e) {
      // The health endpoint already reports a store or a Temporal that does not answer.
      LOG.debug("Secret files are looked at again later: {}", CauseText.of(e).english());
    }
  }

  /** For the health endpoint, while the store refuses a deletion. */
  public Optional<Diagnosis> warning() {
    return warning;
  }

  private boolean areUnneeded(StoredSecretFiles files) throws IOException {
    boolean known = false;
    for (String note : files.notes()) {
      RunPresence run = files.runOf(note).map(presence).orElse(RunPresence.NONE);
      if (run == RunPresence.OPEN) {
        unknownSince.remove(files.prefix());
        return false;
      }
      known |= run == RunPresence.OVER && files.isOfOwner(note);
    }
    Instant now = clock.instant();
    return known
        || !now.isBefore(unknownSince.computeIfAbsent(files.prefix(), _ -> now).plus(UNKNOWN_KEPT));
  }

  private static Optional<Diagnosis> delete(StoredSecretFiles files) {
    try {
      files.delete();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          Diagnosis.degraded(
              "evidence.secret-files",
              Text.of("attachment.secret-undeleted", files.store().place(), CauseText.message(e))
                  .english(),
              Text.of("attachment.secret-undeleted.fix", SecretFiles.FOLDER).english()));
    }
  }
}
