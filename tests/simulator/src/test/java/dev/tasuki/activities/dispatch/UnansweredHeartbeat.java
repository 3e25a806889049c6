package dev.tasuki.activities.dispatch;

import io.grpc.Status;
import io.temporal.client.ActivityCompletionFailureException;

/**
 * What the worker makes of the exception that Temporal's SDK throws if the server does not answer.
 */
public final class UnansweredHeartbeat {
  private UnansweredHeartbeat() {}

  public static Heartbeats.Standing standing() {
    return TemporalHeartbeats.after(
        new ActivityCompletionFailureException(Status.UNAVAILABLE.asRuntimeException()));
  }
}
