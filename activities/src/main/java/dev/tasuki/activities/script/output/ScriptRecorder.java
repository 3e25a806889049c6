package dev.tasuki.activities.script.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.script.secret.HandedSecrets;
import dev.tasuki.activities.script.secret.RunSecrets;
import dev.tasuki.activities.script.secret.SecretMask;
import dev.tasuki.activities.script.secret.StepSecrets;
import dev.tasuki.catalogue.script.DeclaredOutput;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.output.ScriptLog.Withheld;
import dev.tasuki.runs.output.ScriptLogs;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the recordings of a worker's scripts, and keeps their logs as evidence. */
public final class ScriptRecorder {
  public static final ScriptRecorder NONE =
      new ScriptRecorder(
          Optional.empty(), Journal.NONE, HandedSecrets.NONE, InstantSource.system());

  private static final Logger LOG = LoggerFactory.getLogger(ScriptRecorder.class);

  private final Optional<SharedStore> store;
  private final Journal journal;
  private final HandedSecrets handed;
  private final RunSecrets ofRuns;
  private final InstantSource clock;

  /** The masks of the secrets that running scripts began with, which may be rotated meanwhile. */
  private final Cache<String, SecretMask> masks =
      CacheBuilder.newBuilder()
          .maximumSize(1_000)
          .expireAfterAccess(Duration.ofMinutes(15))
          .build();

  /** Without a store, only a step's result has its output. */
  public ScriptRecorder(
      Optional<SharedStore> store, Journal journal, HandedSecrets handed, InstantSource clock) {
    this.store = store;
    this.journal = journal;
    this.handed = handed;
    this.ofRuns = new RunSecrets(store, handed);
    this.clock = clock;
  }

  /** Refuses a script before it starts if this worker could not keep its secret outputs. */
  public void check(Map<String, DeclaredOutput> declared) {
    if (OutputFile.hasSecrets(declared)) {
      handed.checkConfigured();
    }
  }

  /**
   * Begins or continues a recording. Call it before the script starts.
   *
   * @param execution a name that stays the same after a lost worker, and differs each time that a
   *     script really runs
   * @param place the host, pod or Job, as users know it
   * @param named reads the secrets that the run's definition and parameters name
   */
  public OutputRecording open(
      Attempt attempt,
      String execution,
      String place,
      StepSecrets secrets,
      Supplier<Collection<String>> named,
      Map<String, DeclaredOutput> declared) {
    ActionCall call = attempt.call();
    if (secrets.isComplete()) {
      secrets.values().values().forEach(value -> ofRuns.note(value, Optional.empty(), attempt));
    }
    Optional<ScriptLogs> logs =
        store.map(
            shared -> new ScriptLogs(shared, call.run().workflowId(), call.run().firstRunId()));
    String id = ScriptLogs.idOf(execution);
    ScriptLog log =
        new ScriptLog(
            id, call.step(), place, clock.instant(), false, Optional.empty(), 0, 0, List.of());
    boolean secretsKnown = secrets.isComplete();
    if (logs.isPresent()) {
      try {
        secretsKnown = secretsKnown && areUnchanged(secrets, logs.get(), id);
        log = logs.get().read(id).orElse(log);
      } catch (IOException e) {
        LOG.warn(
            "The earlier output of {} cannot be read: {}", call.step(), CauseText.of(e).english());
      }
    }
    if (secretsKnown) {
      masks.asMap().putIfAbsent(id, secrets.mask());
    }
    Optional<SecretMask> first = Optional.ofNullable(masks.getIfPresent(id));
    return new OutputRecording(
        new LogWriter(logs, log),
        first.map(secrets.mask()::and).orElse(secrets.mask()),
        () -> ofRuns.mask(attempt, named),
        withheld(first.isPresent(), declared),
        declared,
        ended -> seal(ended, call),
        value -> handOn(value, attempt));
  }

  private String handOn(String value, Attempt attempt) {
    String reference = handed.store(value, attempt);
    ofRuns.note(value, Optional.of(reference), attempt);
    return reference;
  }

  /**
   * A script that rotates its own secret still has the old value, which a new worker cannot mask.
   */
  private boolean areUnchanged(StepSecrets secrets, ScriptLogs logs, String id) throws IOException {
    Optional<byte[]> fingerprint = handed.fingerprint(id, secrets.values());
    return fingerprint.isEmpty() || logs.beganWith(id, fingerprint.get());
  }

  private static Optional<Withheld> withheld(
      boolean secretsKnown, Map<String, DeclaredOutput> declared) {
    if (!secretsKnown) {
      return Optional.of(Withheld.SECRET_CHANGED);
    }
    return OutputFile.hasSecrets(declared) ? Optional.of(Withheld.SECRET_OUTPUT) : Optional.empty();
  }

  /** The journal's entry puts the log into the run's evidence bundle, even if the step fails. */
  private String seal(ScriptLog log, ActionCall call) {
    if (store.isEmpty() || log.lines().isEmpty()) {
      return "";
    }
    try {
      String digest = store.get().put(Json.write(log).getBytes(UTF_8));
      String title = Text.of("script-output.evidence", log.place()).english();
      journal.keep(
          JournalEntry.of("evidence", clock.instant(), "", title, Map.of(RunEntries.SEALED, digest))
              .about(
                  call.run().workflowId(), call.run().runbook(), call.target().name(), call.step())
              .once(digest));
      return digest;
    } catch (PayloadStoreException e) {
      LOG.warn(
          "The output of {} is not kept as evidence: {}",
          call.step(),
          CauseText.message(e).english());
      return "";
    }
  }
}
