package dev.tasuki.activities.script.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The secrets that steps hand to later ones. Each is encrypted in the payload store with a key that
 * is derived for its outermost run, so its reference works only in that run and its children.
 */
public record HandedSecrets(Optional<PayloadStore> payloads, Optional<HistoryKeys> keys) {
  public static final HandedSecrets NONE = new HandedSecrets(Optional.empty(), Optional.empty());

  static final String PREFIX = RunnerSecret.OUTPUT_PREFIX;

  /**
   * Checks that secrets can be stored and read.
   *
   * @throws RunbookException {@code CONFIGURATION_INVALID}, which says what to add
   */
  public void checkConfigured() {
    if (payloads.isEmpty()) {
      throw new RunbookException(
          RunbookError.CONFIGURATION_INVALID, Text.of("script-secret.no-store"));
    }
    if (keys.isEmpty()) {
      throw new RunbookException(
          RunbookError.CONFIGURATION_INVALID, Text.of("script-secret.no-history-key"));
    }
  }

  /** Stores a value, and returns its reference. A repeated attempt gets the same reference. */
  public String store(String value, Attempt attempt) {
    checkConfigured();
    PayloadStore store = payloads.orElseThrow();
    byte[] encrypted =
        ofRun(keys.orElseThrow().current(), attempt).encryptRepeatably(value.getBytes(UTF_8));
    try {
      return PREFIX + store.put(encrypted).substring("sha256:".length());
    } catch (PayloadStoreException e) {
      throw unreachable(store, e);
    }
  }

  String find(String reference, Attempt attempt) {
    checkConfigured();
    PayloadStore store = payloads.orElseThrow();
    byte[] encrypted;
    try {
      encrypted =
          store
              .get("sha256:" + reference.substring(PREFIX.length()))
              .orElseThrow(() ->
                  new RunbookException(
                      RunbookError.SECRET_UNRESOLVED,
                      Text.of("script-secret.not-stored", store.place())));
    } catch (PayloadStoreException e) {
      throw unreachable(store, e);
    }
    for (HistoryKey key : keys.orElseThrow().known()) {
      Optional<byte[]> value = ofRun(key, attempt).decrypt(encrypted);
      if (value.isPresent()) {
        return new String(value.get(), UTF_8);
      }
    }
    throw new RunbookException(RunbookError.SECRET_UNRESOLVED, Text.of("script-secret.other-run"));
  }

  /** Tells whether secrets have changed without revealing them. It is absent without a key. */
  public Optional<byte[]> fingerprint(String execution, SortedMap<String, String> values) {
    return keys.filter(_ -> !values.isEmpty())
        .map(all ->
            all.current()
                .subkey("secret-fingerprint/" + execution)
                .proof(List.of(Json.write(values).getBytes(UTF_8))));
  }

  /** The codec server decrypts with the history key itself, so it cannot reveal these values. */
  private static HistoryKey ofRun(HistoryKey key, Attempt attempt) {
    RunReference root = attempt.proven().root().orElse(attempt.call().run());
    return key.subkey("handed-secret/" + root.firstRunId() + "/" + root.workflowId());
  }

  private static RunbookException unreachable(PayloadStore store, PayloadStoreException cause) {
    return new RunbookException(
        RunbookError.PAYLOAD_UNREACHABLE,
        Text.of("script-secret.store-failed", store.place(), CauseText.message(cause)),
        cause);
  }
}
