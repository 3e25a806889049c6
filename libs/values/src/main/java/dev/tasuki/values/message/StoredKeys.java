package dev.tasuki.values.message;

import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The names under which keys are stored and sent. A key that was renamed keeps its released name
 * there, so that every release reads what the others write.
 */
final class StoredKeys {
  private static final Properties RENAMED =
      Bundles.read(StoredKeys.class, "/dev/tasuki/texts/stored-keys.properties");
  private static final Map<String, String> BY_STORED_NAME =
      RENAMED.stringPropertyNames().stream()
          .collect(Collectors.toMap(RENAMED::getProperty, key -> key));

  private StoredKeys() {}

  static String storedName(String key) {
    return RENAMED.getProperty(key, key);
  }

  static String key(String storedName) {
    return BY_STORED_NAME.getOrDefault(storedName, storedName);
  }
}
