package dev.tasuki.workflows.run;

import dev.tasuki.configuration.targets.Pools;
import java.time.Duration;

/** The task queues that workers poll. */
public final class TaskQueues {
  /** Workflows, and all activities but those on places that name a pool of their own. */
  public static final String DEFAULT = "tasuki";

  /**
   * What only a starter can do, since it takes its key: schedules and call-backs. No pool has this
   * name.
   */
  public static final String STARTER = "tasuki.starter";

  /**
   * How long a task or a query waits for the worker that has its run cached, before Temporal gives
   * it to another.
   */
  public static final Duration STICKY_TIMEOUT = Duration.ofSeconds(5);

  private TaskQueues() {}

  /** Where the workers of a pool take their activities from. */
  public static String ofPool(String pool) {
    return pool.equals(Pools.DEFAULT) ? DEFAULT : DEFAULT + "-" + pool;
  }
}
