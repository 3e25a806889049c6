package dev.tasuki.workflows.lock;

import dev.tasuki.protocol.activity.ActivityNames;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.failure.ApplicationErrorCategory;
import io.temporal.failure.ApplicationFailure;
import java.util.List;

/**
 * Checks whether the runs that hold or wait for a lock are still open. A run is identified by the
 * first run id of its chain, since workflow ids are reused.
 */
@ActivityInterface
public interface HolderWatch {
  /**
   * Checks once. It fails on purpose while all runs are open and one is waiting, so that Temporal's
   * retries do the polling, without occupying a worker or adding history events.
   */
  @ActivityMethod(name = ActivityNames.LOCK_WATCH)
  Answer watch(String key);

  /** The benign failure that triggers the next poll when all runs are still open. */
  static ApplicationFailure allThere() {
    ApplicationFailure failure =
        ApplicationFailure.newBuilder()
            .setMessage("every run of this lock is there; it is looked at again")
            .setType("ALL_THERE")
            .setCategory(ApplicationErrorCategory.BENIGN)
            .build();
    failure.setStackTrace(new StackTraceElement[0]);
    return failure;
  }

  /** Runs that are closed or deleted, as they stood in the lock when they were looked for. */
  record Answer(List<LockClaim> gone) {
    public Answer {
      gone = List.copyOf(gone);
    }
  }
}
