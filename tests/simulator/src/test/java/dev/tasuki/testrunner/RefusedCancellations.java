package dev.tasuki.testrunner;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/**
 * Notices when the server in this process breaks a run. It refuses a task that cancels an activity
 * which has ended meanwhile, and every later task too; a real server takes it.
 */
record RefusedCancellations(Runnable noticed) implements ClientInterceptor {
  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        super.start(watching(listener), headers);
      }
    };
  }

  private <A> ClientCall.Listener<A> watching(ClientCall.Listener<A> listener) {
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onClose(Status status, Metadata trailers) {
        if (String.valueOf(status.getDescription()).contains("ACTIVITY_UNKNOWN")) {
          noticed.run();
        }
        super.onClose(status, trailers);
      }
    };
  }
}
