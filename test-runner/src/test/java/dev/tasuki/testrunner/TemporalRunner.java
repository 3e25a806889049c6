package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.workflows.run.RunbookWorkflow;
import io.temporal.common.WorkflowExecutionHistory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs cases on Temporal's test server, one after the other, and replays their histories. */
final class TemporalRunner implements AutoCloseable {
  private static final int MOST_ATTEMPTS = 20;

  private final Replays replays =
      new Replays(RunbookTestServer.server(RunbookTestCase.BEGINS, List.of()));
  private final int casesOnOneServer;
  private @Nullable RunbookTestServer server;
  private int casesOnThisServer;
  private int replayed;

  /** Cases can share a server if their runbooks differ and it does not matter when they begin. */
  TemporalRunner(int casesOnOneServer) {
    this.casesOnOneServer = casesOnOneServer;
    RunbookWorkflow.warmUp();
  }

  /** A run that its server broke is run again. */
  Observed run(PinnedRunbook runbook, RunbookTestCase test, Catalogue catalogue) {
    for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
      if (server == null) {
        server = new RunbookTestServer(test.begins());
      }
      TemporalEngine engine = new TemporalEngine(server);
      boolean clean = false;
      try {
        Observed seen = new RunbookTestRun(runbook, test, catalogue, engine).run();
        if (!engine.broken()) {
          if (seen.view().filter(view -> view.state().ended()).isPresent()) {
            engine.histories().forEach(this::replay);
          }
          // What went wrong may have left its locks and its clock behind.
          clean = seen.failures().isEmpty();
          return seen;
        }
      } finally {
        casesOnThisServer++;
        if (!clean || casesOnThisServer == casesOnOneServer) {
          stopServer();
        }
      }
    }
    throw new AssertionError("the test server broke every run of " + test.name());
  }

  private void replay(WorkflowExecutionHistory history) {
    replays.assertReplays(history);
    replayed++;
  }

  /** How many histories were replayed so far. */
  int replayed() {
    return replayed;
  }

  private void stopServer() {
    if (server != null) {
      server.close();
      server = null;
      casesOnThisServer = 0;
    }
  }

  @Override
  public void close() {
    stopServer();
    replays.close();
  }
}
