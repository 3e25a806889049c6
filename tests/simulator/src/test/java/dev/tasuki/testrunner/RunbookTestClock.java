package dev.tasuki.testrunner;

import com.google.protobuf.util.Durations;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.temporal.api.testservice.v1.LockTimeSkippingRequest;
import io.temporal.api.testservice.v1.SleepRequest;
import io.temporal.api.testservice.v1.TestServiceGrpc;
import io.temporal.api.testservice.v1.UnlockTimeSkippingRequest;
import java.time.Duration;

/**
 * The test server's clock. Unless stopped, it skips to the next timer whenever the server is idle.
 */
final class RunbookTestClock {
  private final TestServiceGrpc.TestServiceBlockingStub server;
  private final Context.CancellableContext running = Context.ROOT.withCancellation();

  RunbookTestClock(Channel channel) {
    this.server = TestServiceGrpc.newBlockingStub(channel);
  }

  /** Counts: it goes on when everybody who stopped it has let it go on. */
  void stop() {
    var _ = server.lockTimeSkipping(LockTimeSkippingRequest.getDefaultInstance());
  }

  void goOn() {
    var _ = server.unlockTimeSkipping(UnlockTimeSkippingRequest.getDefaultInstance());
  }

  /**
   * Lets it go on for so long; whoever calls has stopped it before, and has again after.
   *
   * @return false where {@link #end} came first: then nobody has stopped it
   */
  boolean pass(Duration time) {
    if (time.isZero()) {
      return true;
    }
    SleepRequest request =
        SleepRequest.newBuilder().setDuration(Durations.fromMillis(time.toMillis())).build();
    Context before = running.attach();
    try {
      var _ = server.unlockTimeSkippingWithSleep(request);
      return true;
    } catch (StatusRuntimeException e) {
      if (running.isCancelled()) {
        return false;
      }
      throw e;
    } finally {
      running.detach(before);
    }
  }

  /**
   * Whoever waits for a time waits no longer. The clock itself may never get there: a run that is
   * terminated while it decides leaves it stopped.
   */
  void end() {
    running.cancel(null);
  }
}
