package dev.tasuki.activities.script.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.runs.output.ScriptLogs;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the secrets of a run, its parents and its children, so that each script is masked for all
 * of them. A worker reads those that the runbook names. Each secret that a script gets or creates
 * also leaves a note in the payload store, for the workers that cannot read it, or only its next
 * value.
 */
public final class RunSecrets {
  private static final Logger LOG = LoggerFactory.getLogger(RunSecrets.class);

  /**
   * It holds no value, because a runner's secret must not be copied into the store.
   *
   * @param handed the reference of a secret output
   * @param fingerprints keyed digests of the value's lines, by their length
   */
  record Note(Optional<String> handed, Map<Integer, Set<String>> fingerprints) {}

  private static final class Known {
    private final Set<String> targets = new HashSet<>();
    private final Set<String> notes = new HashSet<>();
    private final Set<String> written = new HashSet<>();
    private SecretMask mask = new SecretMask(List.of());
  }

  private final Optional<SharedStore> store;
  private final HandedSecrets handed;
  private final Cache<String, Known> runs =
      CacheBuilder.newBuilder().maximumSize(1_000).expireAfterAccess(Duration.ofHours(1)).build();

  public RunSecrets(Optional<SharedStore> store, HandedSecrets handed) {
    this.store = store;
    this.handed = handed;
  }

  /** Call it before a script gets the value, and when a script has created it. */
  public void note(String value, Optional<String> reference, Attempt attempt) {
    Known known = known(attempt);
    Optional<HistoryKey> key = keys(attempt).stream().findFirst();
    synchronized (known) {
      learn(known, value, attempt);
      if (store.isEmpty() || key.isEmpty()) {
        return;
      }
      Map<Integer, Set<String>> fingerprints =
          SecretMask.plainLines(value)
              .collect(
                  Collectors.groupingBy(
                      String::length,
                      Collectors.mapping(
                          line -> fingerprint(key.get(), line), Collectors.toSet())));
      String id = fingerprint(key.get(), value);
      try {
        if (!known.written.contains(id)) {
          store
              .get()
              .write(
                  folder(attempt) + "/" + id,
                  Json.write(new Note(reference, fingerprints)).getBytes(UTF_8));
          known.written.add(id);
        }
      } catch (IOException e) {
        LOG.warn(
            "Other workers will not learn of a secret of {}: {}",
            attempt.call().step(),
            CauseText.of(e).english());
      }
    }
  }

  /**
   * The mask for all secrets of the run so far.
   *
   * @param named reads those that its definition and parameters name, on the call's target
   */
  public SecretMask mask(Attempt attempt, Supplier<Collection<String>> named) {
    Known known = known(attempt);
    synchronized (known) {
      if (known.targets.add(attempt.call().target().name())) {
        named.get().forEach(value -> learn(known, value, attempt));
      }
      try {
        for (String id : store.isEmpty() ? List.<String>of() : store.get().list(folder(attempt))) {
          if (!known.notes.contains(id) && id.matches("\\p{XDigit}+")) {
            Optional<byte[]> note = store.get().read(folder(attempt) + "/" + id);
            if (note.isPresent()) {
              learn(known, Json.read(new String(note.get(), UTF_8), Note.class), attempt);
              known.notes.add(id);
            }
          }
        }
      } catch (IOException e) {
        LOG.warn(
            "The notes about the secrets of {} cannot be read: {}",
            attempt.call().step(),
            CauseText.of(e).english());
      }
      return known.mask;
    }
  }

  private void learn(Known known, Note note, Attempt attempt) {
    if (note.handed().isPresent()) {
      try {
        learn(known, handed.find(note.handed().get(), attempt), attempt);
        return;
      } catch (RunbookException e) {
        LOG.info("A secret output is known only by its fingerprint: {}", e.getMessage());
      }
    }
    List<HistoryKey> keys = keys(attempt);
    note.fingerprints()
        .forEach((length, wanted) ->
            known.mask =
                known.mask.recognising(
                    length,
                    text ->
                        keys.stream().anyMatch(key -> wanted.contains(fingerprint(key, text)))));
  }

  private void learn(Known known, String value, Attempt attempt) {
    List<HistoryKey> keys = keys(attempt);
    boolean fresh = keys.isEmpty() || known.notes.add(fingerprint(keys.getFirst(), value));
    // A value of a few characters would be found in every other script's output.
    if (fresh && SecretMask.plainLines(value).findAny().isPresent()) {
      known.mask = known.mask.and(new SecretMask(List.of(value)));
    }
  }

  private Known known(Attempt attempt) {
    return runs.asMap().computeIfAbsent(folder(attempt), _ -> new Known());
  }

  /** The current key comes first. */
  private List<HistoryKey> keys(Attempt attempt) {
    return handed.keys().stream()
        .flatMap(all -> Stream.concat(Stream.of(all.current()), all.known().stream()).distinct())
        .map(key -> key.subkey("secret-note/" + folder(attempt)))
        .toList();
  }

  private static String folder(Attempt attempt) {
    RunReference root = attempt.proven().root().orElse(attempt.call().run());
    return "secret-notes/" + ScriptLogs.idOf(root.workflowId() + "\n" + root.firstRunId());
  }

  private static String fingerprint(HistoryKey key, String text) {
    return HexFormat.of().formatHex(key.proof(List.of(text.getBytes(UTF_8))), 0, 16);
  }
}
