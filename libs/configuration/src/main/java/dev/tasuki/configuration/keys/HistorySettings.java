package dev.tasuki.configuration.keys;

import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * {@code keys.history} as it is written; {@link HistoryKeys} says what each part means.
 *
 * @param current id of one of {@code known}
 */
public record HistorySettings(String current, List<Known> known, Optional<Instant> requiredFrom) {
  public HistorySettings {
    known = List.copyOf(known);
  }

  /** One key, by reference. */
  public record Known(String id, SecretReference key, Optional<Instant> retiredFrom) {}

  /**
   * The keys themselves.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code KEY_UNUSABLE}, {@code
   *     SECRET_UNRESOLVED}
   */
  public HistoryKeys resolve(Secrets secrets) {
    List<HistoryKey> keys =
        known.stream()
            .map(one -> new HistoryKey(one.id(), secrets.find(one.key()), one.retiredFrom()))
            .toList();
    int index = known.stream().map(Known::id).toList().indexOf(current);
    return new HistoryKeys(keys.get(index), keys, requiredFrom);
  }
}
