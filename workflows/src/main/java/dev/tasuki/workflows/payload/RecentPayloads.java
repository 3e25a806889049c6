package dev.tasuki.workflows.payload;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Optional;

/** The values that were used in the last minutes, under their digests, up to a number of bytes. */
final class RecentPayloads {
  private static final Duration UNUSED = Duration.ofMinutes(5);

  private final Cache<String, ByteString> kept;

  RecentPayloads(long mostBytes) {
    // One segment, or each would get only a part of the bytes.
    kept =
        CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(mostBytes)
            .weigher((String _, ByteString data) -> data.size())
            .expireAfterAccess(UNUSED)
            .build();
  }

  Optional<ByteString> find(String digest) {
    return Optional.ofNullable(kept.getIfPresent(digest));
  }

  void keep(String digest, ByteString data) {
    kept.put(digest, data);
  }
}
