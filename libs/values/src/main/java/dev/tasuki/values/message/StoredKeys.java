package dev.tasuki.values.message;

import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.Maps;
import java.util.Objects;

/**
 * The names under which keys are stored and sent. A key that was renamed keeps its released name
 * there, so that every release reads what the others write.
 */
final class StoredKeys {
  private static final ImmutableBiMap<String, String> RENAMED =
      ImmutableBiMap.copyOf(
          Maps.fromProperties(
              Bundles.read(StoredKeys.class, "/dev/tasuki/texts/stored-keys.properties")));

  private StoredKeys() {}

  static String storedName(String key) {
    return Objects.requireNonNullElse(RENAMED.get(key), key);
  }

  static String key(String storedName) {
    return Objects.requireNonNullElse(RENAMED.inverse().get(storedName), storedName);
  }
}
