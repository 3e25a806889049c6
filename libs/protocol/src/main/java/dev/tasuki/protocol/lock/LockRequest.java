package dev.tasuki.protocol.lock;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.start.RunReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A request to acquire or release a lock. It is idempotent, since the lock tracks its holder and
 * queue by run.
 *
 * @param key prefixed with the target
 * @param release true to release the lock or leave its queue
 * @param asked when the run requested the lock; a later request of the same run replaces an earlier
 *     one, and is unaffected by the earlier one's release
 * @param settle how long the run's changes may still take effect after the run is gone
 * @param under the ancestors that wait for this run, nearest first; it shares a lock that one of
 *     them holds
 * @param restricted whether the run's id must be hidden from other runs
 */
public record LockRequest(
    String key,
    RunReference run,
    boolean release,
    Instant asked,
    Duration settle,
    List<RunReference> under,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean restricted) {
  public LockRequest {
    under = List.copyOf(under);
  }

  /** Of a run that anybody may know of. */
  public LockRequest(
      String key,
      RunReference run,
      boolean release,
      Instant asked,
      Duration settle,
      List<RunReference> under) {
    this(key, run, release, asked, settle, under, false);
  }
}
