package dev.tasuki.testrunner;

import com.google.common.base.Throwables;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.run.RunbookWorkflow;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.testing.WorkflowReplayer;
import io.temporal.worker.Worker;
import java.util.Optional;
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

  /** What is wrong; nothing if the replay came to the same. */
  Optional<Text> wrong(WorkflowExecutionHistory history) {
    try {
      WorkflowReplayer.replayWorkflowExecution(history, worker);
      return Optional.empty();
    } catch (Exception e) {
      return Optional.of(
          Text.of(
              "test.replay-failed",
              history.getWorkflowExecution().getWorkflowId(),
              CauseText.message(Throwables.getRootCause(e))));
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
