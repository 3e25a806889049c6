package dev.tasuki.worker;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;

/** What the worker's latest calls to Temporal tell, so that an idle worker need not keep asking. */
final class RecentCalls implements ClientInterceptor {
  private static final long RECENT_NANOS = Duration.ofSeconds(15).toNanos();
  private static final Set<Status.Code> OUTAGES =
      Set.of(Status.Code.UNAVAILABLE, Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED);

  private final LongSupplier nanos;
  private volatile long answeredUntil;
  private volatile long busyUntil;

  RecentCalls(LongSupplier nanos) {
    this.nanos = nanos;
    this.answeredUntil = nanos.getAsLong();
    this.busyUntil = nanos.getAsLong();
  }

  /** Whether Temporal has answered lately, and no call has met an outage since. */
  boolean isAnswered() {
    return nanos.getAsLong() - answeredUntil < 0;
  }

  /** Whether this worker has finished a task of a workflow or an activity lately. */
  boolean isBusy() {
    return nanos.getAsLong() - busyUntil < 0;
  }

  void ended(String method, Status status) {
    long now = nanos.getAsLong();
    if (status.isOk()) {
      answeredUntil = now + RECENT_NANOS;
    } else if (OUTAGES.contains(status.getCode())) {
      answeredUntil = now;
    }
    if (method.contains("/RespondWorkflowTask") || method.contains("/RespondActivityTask")) {
      busyUntil = now + RECENT_NANOS;
    }
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(ClientCall.Listener<A> listener, Metadata headers) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                ended(method.getFullMethodName(), status);
                super.onClose(status, trailers);
              }
            },
            headers);
      }
    };
  }
}
