package dev.tasuki.activities.script.ssh;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.security.KeyPair;
import java.time.Duration;

/**
 * Decodes a login key once for a wave of hosts, because decrypting it is slow by design. A key is
 * known by its content, so a rotated one applies at once.
 */
final class DecodedKeys {
  private final Cache<LoginKey, KeyPair> pairs =
      CacheBuilder.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).build();

  /** The key to log in with. Its certificate is checked every time, since it may have expired. */
  KeyPair of(LoginKey key) {
    return key.certified(pairs.asMap().computeIfAbsent(key, LoginKey::decode));
  }
}
