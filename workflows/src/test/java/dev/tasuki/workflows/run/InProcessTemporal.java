package dev.tasuki.workflows.run;

import dev.tasuki.workflows.payload.TasukiData;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.WorkerFactoryOptions;
import java.time.Duration;

/** Temporal's server for tests, whose workers stop at once. */
public final class InProcessTemporal {
  private InProcessTemporal() {}

  /** With Tasuki's data converter, and no worker yet. */
  public static TestWorkflowEnvironment create() {
    return TestWorkflowEnvironment.newInstance(
        TestEnvironmentOptions.newBuilder()
            .setWorkflowClientOptions(
                WorkflowClientOptions.newBuilder().setDataConverter(TasukiData.converter()).build())
            .setWorkerFactoryOptions(workers().build())
            .build());
  }

  /** By default a worker waits 250 ms for each of its thread pools when it stops. */
  static WorkerFactoryOptions.Builder workers() {
    return WorkerFactoryOptions.newBuilder().setShutdownCheckInterval(Duration.ofMillis(1));
  }
}
