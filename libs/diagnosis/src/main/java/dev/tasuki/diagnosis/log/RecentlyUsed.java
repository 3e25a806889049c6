package dev.tasuki.diagnosis.log;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/** Keeps a bounded number of values, and forgets the one that was asked for longest ago. */
final class RecentlyUsed<K, V> {
  private final SequencedMap<K, V> values = new LinkedHashMap<>(16, 0.75f, true);
  private final int most;

  RecentlyUsed(int most) {
    this.most = most;
  }

  V get(K key, Supplier<V> fresh) {
    V value = values.computeIfAbsent(key, _ -> fresh.get());
    if (values.size() > most) {
      values.pollFirstEntry();
    }
    return value;
  }

  /** Absent if the key was never asked for, or is forgotten. */
  Optional<V> find(K key) {
    return Optional.ofNullable(values.get(key));
  }

  void forget(K key) {
    values.remove(key);
  }

  /** The one that was asked for last comes last. */
  Map<K, V> all() {
    return new LinkedHashMap<>(values);
  }
}
