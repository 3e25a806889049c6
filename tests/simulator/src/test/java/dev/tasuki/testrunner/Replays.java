package dev.tasuki.testrunner;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.workflows.run.RunbookWorkflow;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.testing.WorkflowReplayer;
import io.temporal.worker.Worker;
import java.util.TreeMap;

/** Replays histories in a worker that has not seen the run. */
final class Replays implements AutoCloseable {
  private final TestWorkflowEnvironment server;
  private final Worker worker;

  Replays(TestWorkflowEnvironment server) {
    this.server = server;
    this.worker = server.newWorker("replay", RunbookTestServer.unhurried().build());
    // Without a key: nothing that a replay repeats is verified.
    RunbookWorkflow.register(worker, new Verifier(new TreeMap<>()));
  }

  void assertReplays(WorkflowExecutionHistory history) {
    assertThatCode(() -> WorkflowReplayer.replayWorkflowExecution(history, worker))
        .as("the replay of %s", history.getWorkflowExecution().getWorkflowId())
        .doesNotThrowAnyException();
  }

  @Override
  public void close() {
    server.close();
  }
}
