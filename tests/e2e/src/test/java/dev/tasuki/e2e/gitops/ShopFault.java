package dev.tasuki.e2e.gitops;

import java.util.Locale;
import java.util.Map;

/** What a team gets wrong: one value of its shop. */
enum ShopFault {
  IMAGE("image", "v9"),
  MEMORY("limit", "28Mi"),
  /** The limit is too low from the first release on, so there is nothing to go back to. */
  RAISE("limit", "28Mi"),
  CONFIG("port", "7001"),
  SELECTOR("selector", "app: api-server"),
  REPLICAS("replicas", "0");

  private final String key;
  private final String value;

  ShopFault(String key, String value) {
    this.key = key;
    this.value = value;
  }

  Map<String, String> change() {
    return Map.of(key, value);
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
