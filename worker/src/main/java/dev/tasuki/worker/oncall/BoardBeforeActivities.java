package dev.tasuki.worker.oncall;

import dev.tasuki.workflows.oncall.OnCallFollower;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptor;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkerInterceptor;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import java.util.stream.Stream;

/**
 * Keeps a worker that has just started from paging, or judging an approval, before it knows who has
 * taken over. It cannot read the board before it polls: it may be the worker that has to answer.
 */
public final class BoardBeforeActivities extends WorkerInterceptorBase {
  private final OnCallFollower follower;

  public BoardBeforeActivities(OnCallFollower follower) {
    this.follower = follower;
  }

  /** These interceptors, and then this one. */
  public WorkerInterceptor[] after(WorkerInterceptor... others) {
    return Stream.concat(Stream.of(others), Stream.of(this)).toArray(WorkerInterceptor[]::new);
  }

  @Override
  public ActivityInboundCallsInterceptor interceptActivity(ActivityInboundCallsInterceptor next) {
    return new ActivityInboundCallsInterceptorBase(next) {
      @Override
      public ActivityOutput execute(ActivityInput input) {
        follower.awaitFirstRead();
        return super.execute(input);
      }
    };
  }
}
