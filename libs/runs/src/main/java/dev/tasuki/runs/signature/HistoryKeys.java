package dev.tasuki.runs.signature;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What protects the values that Temporal keeps.
 *
 * @param current proves and encrypts what is written now
 * @param known read what was written; {@code current} is one of them
 * @param requiredFrom from then on what has no proof is refused; absent in the settings of an
 *     earlier release that never required proofs
 */
public record HistoryKeys(
    HistoryKey current, List<HistoryKey> known, Optional<Instant> requiredFrom) {
  public HistoryKeys {
    known = List.copyOf(known);
  }

  public Optional<HistoryKey> named(String name) {
    return known.stream().filter(key -> key.name().equals(name)).findFirst();
  }

  public boolean requiredAt(Instant time) {
    return requiredFrom.filter(from -> !time.isBefore(from)).isPresent();
  }
}
