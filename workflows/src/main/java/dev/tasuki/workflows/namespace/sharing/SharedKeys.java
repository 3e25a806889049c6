package dev.tasuki.workflows.namespace.sharing;

import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.keys.HistorySettings;
import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.protocol.doctor.Sharing;
import dev.tasuki.runs.signature.HistoryKeys;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Keys need not be the same everywhere, and are not while one is replaced: each process only has to
 * know the keys that the others use. Fingerprints are made of what is public anyway.
 */
final class SharedKeys {
  private SharedKeys() {}

  private record Used(Supplier<Optional<String>> used, Predicate<String> known) implements Sharing {
    @Override
    public Optional<String> fingerprint() {
      return used.get();
    }

    @Override
    public boolean has(String fingerprint) {
      return known.test(fingerprint);
    }
  }

  static Sharing signing(Keys keys, boolean signs) {
    return new Used(
        () ->
            keys.signing()
                .filter(_ -> signs)
                .map(key -> ofPublicKey(key.id(), keys.verifying().getOrDefault(key.id(), ""))),
        other ->
            keys.verifying().entrySet().stream()
                .anyMatch(key -> ofPublicKey(key.getKey(), key.getValue()).equals(other)));
  }

  /** Segments name their key without its id. A process without a journal needs no key of one. */
  static Sharing journal(Optional<JournalSettings> journal) {
    return new Used(
        () ->
            journal.flatMap(at ->
                at.signing()
                    .map(key -> ofPublicKey("", at.verifying().getOrDefault(key.id(), "")))),
        other ->
            journal.stream()
                .allMatch(at ->
                    at.verifying().values().stream()
                        .anyMatch(key -> ofPublicKey("", key).equals(other))));
  }

  static Sharing history(Supplier<Optional<HistoryKeys>> keys, InstantSource clock) {
    return new Used(
        () -> keys.get().map(all -> SharedRules.digest(all.current().name())),
        other ->
            keys.get()
                .map(all ->
                    all.known().stream()
                        .filter(key -> key.provesAt(clock.instant()))
                        .anyMatch(key -> other.equals(SharedRules.digest(key.name()))))
                .orElse(false));
  }

  /** The time may differ until it has come: processes are restarted with it one by one. */
  static Sharing requiredFrom(Optional<HistorySettings> history, InstantSource clock) {
    var from = history.flatMap(HistorySettings::requiredFrom);
    return new Used(
        () -> from.filter(time -> time.isBefore(clock.instant())).map(SharedRules::digest),
        other -> from.map(SharedRules::digest).equals(Optional.of(other)));
  }

  private static String ofPublicKey(String id, String text) {
    return SharedRules.digest(List.of(id, text));
  }
}
