package dev.tasuki.worker;

import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.workflows.pause.SwitchesOfNamespace;
import dev.tasuki.workflows.pause.SwitchesState;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.WorkerFactoryOptions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A Temporal in this JVM that begins empty, with a worker for the switches. */
public final class SwitchesDatabase implements AutoCloseable {
  private final TestWorkflowEnvironment temporal =
      TestWorkflowEnvironment.newInstance(
          TestEnvironmentOptions.newBuilder()
              .setWorkerFactoryOptions(
                  WorkerFactoryOptions.newBuilder()
                      .setShutdownCheckInterval(Duration.ofMillis(1))
                      .build())
              .setWorkflowClientOptions(
                  WorkflowClientOptions.newBuilder()
                      .setDataConverter(TasukiData.converter())
                      .build())
              .build());

  public SwitchesDatabase(Verifier verifier) {
    SwitchesOfNamespace.register(temporal.newWorker(TaskQueues.DEFAULT), verifier, Locale.ENGLISH);
    temporal.start();
  }

  public WorkflowClient client() {
    return temporal.getWorkflowClient();
  }

  public WorkflowStub switches() {
    return client().newUntypedWorkflowStub(SwitchesWorkflow.ID);
  }

  /** As a backup has it that was taken at this board. */
  public void restore(Switchboard board) {
    client()
        .newUntypedWorkflowStub(
            SwitchesWorkflow.TYPE,
            WorkflowOptions.newBuilder()
                .setWorkflowId(SwitchesWorkflow.ID)
                .setTaskQueue(TaskQueues.DEFAULT)
                .build())
        .start(new SwitchesState(false, Optional.of(board), List.of(), 0, List.of()));
  }

  @Override
  public void close() {
    temporal.close();
  }
}
