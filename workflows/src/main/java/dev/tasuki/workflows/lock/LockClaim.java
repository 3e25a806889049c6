package dev.tasuki.workflows.lock;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.runs.start.RunReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A run that holds, shares or waits for a lock.
 *
 * @param asked as in {@link LockRequest#asked}
 * @param since when it joined the queue or acquired the lock
 * @param settle as in {@link LockRequest#settle}
 * @param under as in {@link LockRequest#under}
 */
public record LockClaim(
    RunReference run,
    Instant asked,
    Instant since,
    Duration settle,
    List<RunReference> under,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean restricted) {
  public LockClaim {
    under = List.copyOf(under);
  }

  /** Its id, as other runs are told it. */
  public String shownId() {
    return restricted ? "-" : run.workflowId();
  }

  static LockClaim of(LockRequest request, Instant now) {
    return new LockClaim(
        request.run(),
        request.asked(),
        now,
        request.settle(),
        request.under(),
        request.restricted());
  }

  boolean is(RunReference other) {
    return run.equals(other);
  }

  LockClaim now(Instant now) {
    return new LockClaim(run, asked, now, settle, under, restricted);
  }

  /** The same place, for a later request of the same run. */
  LockClaim renewed(LockRequest request) {
    return new LockClaim(
        run, request.asked(), since, request.settle(), request.under(), request.restricted());
  }
}
