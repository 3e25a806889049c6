package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.workflows.run.RunbookWorkflow;
import java.util.List;

/** Runs cases on Temporal's test server, one after the other, and replays their histories. */
final class TemporalRunner implements AutoCloseable {
  private static final int MOST_ATTEMPTS = 20;

  private final Replays replays =
      new Replays(RunbookTestServer.server(RunbookTestCase.BEGINS, List.of()));

  TemporalRunner() {
    RunbookWorkflow.warmUp();
  }

  /** A run that its server broke is run again. */
  Observed run(PinnedRunbook runbook, RunbookTestCase test, Catalogue catalogue) {
    for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
      try (RunbookTestServer server = new RunbookTestServer(test.begins())) {
        TemporalEngine engine = new TemporalEngine(server);
        Observed seen = new RunbookTestRun(runbook, test, catalogue, engine).run();
        if (!engine.broken()) {
          if (seen.view().filter(view -> view.state().ended()).isPresent()) {
            engine.histories().forEach(replays::assertReplays);
          }
          return seen;
        }
      }
    }
    throw new AssertionError("the test server broke every run of " + test.name());
  }

  @Override
  public void close() {
    replays.close();
  }
}
