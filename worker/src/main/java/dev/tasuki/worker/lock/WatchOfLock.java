package dev.tasuki.worker.lock;

import dev.tasuki.worker.RunChains;
import dev.tasuki.workflows.lock.HolderWatch;
import dev.tasuki.workflows.lock.LockClaim;
import dev.tasuki.workflows.lock.LockState;
import dev.tasuki.workflows.lock.LockWorkflow;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityInfo;
import io.temporal.client.WorkflowClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Checks whether a lock's holder still runs, and a different subset of the waiting runs each time.
 */
public final class WatchOfLock implements HolderWatch {
  /** The maximum number of queued runs to describe in one poll. */
  private static final int AT_ONCE = 20;

  private final WorkflowClient client;
  private final RunChains chains;

  public WatchOfLock(WorkflowClient client) {
    this.client = client;
    this.chains = new RunChains(client);
  }

  @Override
  public Answer watch(String key) {
    ActivityInfo info = Activity.getExecutionContext().getInfo();
    LockState state =
        client
            .newUntypedWorkflowStub(Objects.requireNonNull(info.getWorkflowId()))
            .query(LockWorkflow.STATE, LockState.class);
    List<LockClaim> looked = new ArrayList<>(state.holder().stream().toList());
    looked.addAll(state.sharers());
    looked.addAll(some(state.queue(), info.getAttempt()));
    List<LockClaim> gone = looked.stream().filter(claim -> chains.gone(claim.run())).toList();
    if (gone.isEmpty() && !state.queue().isEmpty()) {
      throw HolderWatch.allThere();
    }
    return new Answer(gone);
  }

  private static List<LockClaim> some(List<LockClaim> queue, int attempt) {
    int parts = Math.max(1, Math.ceilDiv(queue.size(), AT_ONCE));
    int from = Math.floorMod(attempt - 1, parts) * AT_ONCE;
    return queue.subList(from, Math.min(queue.size(), from + AT_ONCE));
  }
}
