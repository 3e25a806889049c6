package dev.tasuki.runbook.expression;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * What has been worked out of expressions. Its size grows with their length, so that is what is
 * bounded; a full cache begins anew. Thread-safe.
 */
final class ExpressionCache<K, V> {
  /** What an entry costs beside its text, counted in characters. */
  private static final int ENTRY = 20;

  private final int mostCharacters;
  private final ConcurrentMap<K, V> known = new ConcurrentHashMap<>();
  private final AtomicInteger characters = new AtomicInteger();

  ExpressionCache(int mostCharacters) {
    this.mostCharacters = mostCharacters;
  }

  /**
   * {@code work} must depend on nothing but the key, which is about the expression {@code text}.
   */
  V get(K key, String text, Function<K, V> work) {
    V value = known.get(key);
    if (value == null) {
      value = work.apply(key);
      if (characters.addAndGet(text.length() + ENTRY) > mostCharacters) {
        known.clear();
        characters.set(text.length() + ENTRY);
      }
      known.put(key, value);
    }
    return value;
  }
}
