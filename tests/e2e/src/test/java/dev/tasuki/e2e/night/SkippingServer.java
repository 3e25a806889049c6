package dev.tasuki.e2e.night;

import com.google.protobuf.ByteString;
import dev.tasuki.processes.Await;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.PollActivityTaskQueueResponse;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueRequest;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueResponse;
import io.temporal.api.workflowservice.v1.RespondActivityTaskCanceledRequest;
import io.temporal.api.workflowservice.v1.RespondActivityTaskCompletedRequest;
import io.temporal.api.workflowservice.v1.RespondActivityTaskFailedRequest;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskCompletedRequest;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskFailedRequest;
import io.temporal.internal.testservice.GRPCServerHelper;
import io.temporal.internal.testservice.TestServicesStarter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Temporal's test server on a port, with three differences from the real one evened out. It sends
 * queries to the sticky queue of a worker that is gone, for ever; so here each worker takes over
 * that queue of the one before. And in this night its own skipping comes to a halt with no task
 * under way; so its clock is moved from here, whenever no worker has a task. The third is {@link
 * FiredTimers}.
 */
final class SkippingServer implements ServerInterceptor, AutoCloseable {
  private final TestServicesStarter services = new TestServicesStarter(true, 0);
  private final FiredTimers firedTimers = new FiredTimers(services.getWorkflowService());
  private final Set<ByteString> taken = ConcurrentHashMap.newKeySet();
  private final AtomicLong changes = new AtomicLong();
  private final Server server;

  SkippingServer(int port) throws IOException {
    ServerBuilder<?> builder =
        Grpc.newServerBuilderForPort(port, InsecureServerCredentials.create());
    GRPCServerHelper.registerServicesAndHealthChecks(
        services.getServices(), builder, List.of(this));
    server = builder.build().start();
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    ServerCall<Q, A> watched =
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void sendMessage(A answer) {
            note(answer);
            super.sendMessage(answer);
          }
        };
    return new SimpleForwardingServerCallListener<>(next.startCall(watched, headers)) {
      private Object request = "";

      @Override
      @SuppressWarnings("unchecked") // A request keeps its type.
      public void onMessage(Q message) {
        note(message);
        request = rewritten(message);
        super.onMessage((Q) request);
      }

      @Override
      public void onHalfClose() {
        if (request instanceof RespondWorkflowTaskCompletedRequest done) {
          firedTimers.complete(done, super::onHalfClose);
        } else {
          super.onHalfClose();
        }
      }
    };
  }

  private static Object rewritten(Object request) {
    if (request instanceof PollWorkflowTaskQueueRequest poll) {
      return poll.toBuilder().setTaskQueue(shared(poll.getTaskQueue())).build();
    }
    if (request instanceof RespondWorkflowTaskCompletedRequest done && done.hasStickyAttributes()) {
      TaskQueue queue = shared(done.getStickyAttributes().getWorkerTaskQueue());
      return done.toBuilder()
          .setStickyAttributes(done.getStickyAttributes().toBuilder().setWorkerTaskQueue(queue))
          .build();
    }
    return request;
  }

  private static TaskQueue shared(TaskQueue queue) {
    return queue.getNormalName().isEmpty()
        ? queue
        : queue.toBuilder().setName(queue.getNormalName() + "-sticky").build();
  }

  /** Minute by minute, so that what is due happens in its order. */
  void skip(Duration time) {
    for (long left = time.toSeconds(); left > 0; left -= 60) {
      AtomicLong seen = new AtomicLong(-1);
      if (!Await.until(
          Responders.PATIENCE,
          () -> seen.getAndSet(changes.get()) == changes.get() && taken.isEmpty())) {
        throw new AssertionError(taken.size() + " tasks do not end");
      }
      move(Duration.ofSeconds(Math.min(left, 60)));
    }
  }

  /** Moves a second if nothing is under way, and waits for nothing. */
  void nudge() {
    if (taken.isEmpty()) {
      move(Duration.ofSeconds(1));
    }
  }

  /** The tasks of a worker that has ended are answered by nobody. */
  void forgetTasks() {
    taken.clear();
  }

  private void move(Duration time) {
    var _ =
        ServerInternals.call(ServerInternals.field(services, "selfAdvancingTimer"), "skip", time);
  }

  private void note(Object message) {
    boolean changed =
        switch (message) {
          case PollActivityTaskQueueResponse task ->
              !task.getTaskToken().isEmpty() && taken.add(task.getTaskToken());
          case PollWorkflowTaskQueueResponse task ->
              !task.getTaskToken().isEmpty() && !task.hasQuery() && taken.add(task.getTaskToken());
          case RespondActivityTaskCompletedRequest end -> taken.remove(end.getTaskToken());
          case RespondActivityTaskFailedRequest end -> taken.remove(end.getTaskToken());
          case RespondActivityTaskCanceledRequest end -> taken.remove(end.getTaskToken());
          case RespondWorkflowTaskCompletedRequest end -> taken.remove(end.getTaskToken());
          case RespondWorkflowTaskFailedRequest end -> taken.remove(end.getTaskToken());
          default -> false;
        };
    if (changed) {
      changes.incrementAndGet();
    }
  }

  @Override
  public void close() {
    server.shutdownNow();
    services.close();
  }
}
