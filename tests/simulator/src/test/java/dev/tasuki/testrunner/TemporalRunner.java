package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.workflows.run.RunbookWorkflow;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.common.WorkflowExecutionHistory;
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
        if (!engine.broken()
            && engine.histories().stream().noneMatch(TemporalRunner::hasLateCancellation)) {
          if (seen.view().filter(view -> view.state().ended()).isPresent()) {
            engine.histories().forEach(replays::assertReplays);
          }
          return seen;
        }
      }
    }
    throw new AssertionError("the test server broke every run of " + test.name());
  }

  /** The test server goes on skipping time while it delivers a cancellation to a child. */
  private static boolean hasLateCancellation(WorkflowExecutionHistory history) {
    List<HistoryEvent> events = history.getEvents();
    for (HistoryEvent delivered : events) {
      if (delivered.hasExternalWorkflowExecutionCancelRequestedEventAttributes()) {
        long id =
            delivered
                .getExternalWorkflowExecutionCancelRequestedEventAttributes()
                .getInitiatedEventId();
        HistoryEvent sent = events.get(Math.toIntExact(id - 1));
        if (delivered.getEventTime().getSeconds() - sent.getEventTime().getSeconds() > 4) {
          return true;
        }
      }
    }
    return false;
  }

  @Override
  public void close() {
    replays.close();
  }
}
