package dev.tasuki.e2e.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Ports;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerOptions;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class SkippingServerTest {
  @WorkflowInterface
  public interface Cancelling {
    @WorkflowMethod
    String run();
  }

  @Test
  void aRunGoesOnWhenItsTimerFiresDuringTheTaskThatCancelsIt() throws Exception {
    int port = Ports.free();
    try (SkippingServer server = new SkippingServer(port)) {
      WorkflowServiceStubs stubs =
          WorkflowServiceStubs.newServiceStubs(
              WorkflowServiceStubsOptions.newBuilder()
                  .setSystemInfoTimeout(Duration.ofMinutes(1))
                  .setTarget("127.0.0.1:" + port)
                  .build());
      WorkflowClient client = WorkflowClient.newInstance(stubs);
      WorkerFactory workers = WorkerFactory.newInstance(client);
      AtomicBoolean first = new AtomicBoolean(true);
      Cancelling workflow =
          () -> {
            AtomicReference<Promise<Void>> timer = new AtomicReference<>();
            CancellationScope scope =
                Workflow.newCancellationScope(
                    () -> timer.set(Workflow.newTimer(Duration.ofSeconds(20))));
            scope.run();
            Workflow.sleep(1);
            if (first.getAndSet(false)) {
              server.forgetTasks();
              server.skip(Duration.ofSeconds(20));
              server.skip(Duration.ofSeconds(1));
            }
            scope.cancel();
            Workflow.sleep(1);
            return "ended";
          };
      workers
          .newWorker(
              "queue",
              WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(60_000).build())
          .registerWorkflowImplementationFactory(Cancelling.class, () -> workflow);
      workers.start();
      try {
        WorkflowStub run =
            client.newUntypedWorkflowStub(
                "Cancelling",
                WorkflowOptions.newBuilder()
                    .setTaskQueue("queue")
                    .setWorkflowTaskTimeout(Duration.ofMinutes(1))
                    .build());
        var _ = run.start();
        assertThat(run.getResult(String.class)).isEqualTo("ended");
      } finally {
        workers.shutdownNow();
        stubs.shutdownNow();
      }
    }
  }
}
