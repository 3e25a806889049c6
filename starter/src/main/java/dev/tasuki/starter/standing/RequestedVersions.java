package dev.tasuki.starter.standing;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.values.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The versions of runbooks that standing approvals bind. The payload store keeps each under the
 * digest in the signed terms, so nobody can put another in its place. They are only shown, and a
 * store that fails stops no request.
 */
final class RequestedVersions {
  private static final Logger LOG = LoggerFactory.getLogger(RequestedVersions.class);

  private final Optional<PayloadStore> store;
  private final Cache<String, PinnedRunbook> read =
      CacheBuilder.newBuilder().maximumSize(200).softValues().build();

  RequestedVersions(Optional<PayloadStore> store) {
    this.store = store;
  }

  void keep(PinnedRunbook version) {
    try {
      if (store.isPresent()) {
        var _ = store.get().put(Json.write(version).getBytes(StandardCharsets.UTF_8));
      }
    } catch (PayloadStoreException e) {
      LOG.warn("the version {} is not kept for a renewal", version.digest(), e);
    }
  }

  /** Empty if it was not kept, or cannot be read now. */
  Optional<PinnedRunbook> find(String digest) {
    try {
      if (store.isPresent() && read.getIfPresent(digest) == null) {
        store
            .get()
            .get(digest)
            .map(bytes -> Json.read(new String(bytes, StandardCharsets.UTF_8), PinnedRunbook.class))
            .ifPresent(version -> read.put(digest, version));
      }
    } catch (PayloadStoreException | IllegalArgumentException e) {
      LOG.warn("the version {} of a standing approval cannot be read", digest, e);
    }
    return Optional.ofNullable(read.getIfPresent(digest));
  }
}
