package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.testrunner.result.CaseComparison;
import dev.tasuki.testrunner.result.CaseResult;
import dev.tasuki.testrunner.result.Finding;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.RunbookWorkflow;
import io.temporal.common.WorkflowExecutionHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs cases, one after the other, and replays what they left in the history. */
public final class RunbookTestRunner implements AutoCloseable {
  private static final int MOST_ATTEMPTS = 20;

  private @Nullable Replays replays;
  private int replayed;
  private final int casesOnOneServer;
  private @Nullable RunbookTestServer testServer;
  private int casesOnThisServer;

  /** Each case has its own server, so that no lock and no time of one case reaches another. */
  public RunbookTestRunner() {
    this(1);
  }

  /** For cases of different runbooks to which it does not matter when they begin. */
  RunbookTestRunner(int casesOnOneServer) {
    this.casesOnOneServer = casesOnOneServer;
    RunbookWorkflow.warmUp();
  }

  /** Runs a case of a runbook that calls only shipped actions. */
  public CaseResult play(PinnedRunbook runbook, RunbookTestCase test) {
    return play(runbook, test, StandardCatalogue.get());
  }

  CaseResult play(PinnedRunbook runbook, RunbookTestCase test, Catalogue catalogue) {
    if (test.alert().isPresent()) {
      long begin = System.nanoTime();
      List<Finding> findings =
          CaseComparison.of(test, AskedTriggers.of(runbook, test, test.alert().get()));
      return new CaseResult(
          test, Optional.empty(), findings, Duration.ofNanos(System.nanoTime() - begin));
    }
    long begin = System.nanoTime();
    PinnedRunbook played = SimulatedGuards.in(runbook, test);
    RunbookTestRun.Left left = run(played, test, catalogue);
    List<Text> failures = new ArrayList<>();
    boolean ended = left.view().filter(view -> view.state().ended()).isPresent();
    if (ended) {
      for (WorkflowExecutionHistory history : left.histories()) {
        replayed++;
        Optional<Text> wrong = replays(test).wrong(history);
        wrong.ifPresent(failures::add);
      }
    }
    Observed seen = new Observation(played).of(left, failures);
    return new CaseResult(
        test,
        seen.view(),
        CaseComparison.of(test, seen),
        Duration.ofNanos(System.nanoTime() - begin));
  }

  /** A run that its server broke says nothing of the runbook, and is run again. */
  private RunbookTestRun.Left run(
      PinnedRunbook runbook, RunbookTestCase test, Catalogue catalogue) {
    for (int attempt = 1; ; attempt++) {
      RunbookTestRun.Left left = runOnce(runbook, test, catalogue);
      if (!left.ledger().stoodStill()) {
        return left;
      }
      if (attempt == MOST_ATTEMPTS) {
        left.ledger().failure(Text.of("test.server-broke", attempt));
        return left;
      }
    }
  }

  private RunbookTestRun.Left runOnce(
      PinnedRunbook runbook, RunbookTestCase test, Catalogue catalogue) {
    if (testServer == null) {
      testServer = new RunbookTestServer(test.begins());
    }
    boolean clean = false;
    try {
      RunbookTestRun.Left left = new RunbookTestRun(runbook, test).run(testServer, catalogue);
      // What went wrong may have left its locks and its clock behind.
      clean = !left.ledger().stoodStill() && left.ledger().failures().isEmpty();
      return left;
    } finally {
      casesOnThisServer++;
      if (!clean || casesOnThisServer == casesOnOneServer) {
        stopServer();
      }
    }
  }

  private void stopServer() {
    if (testServer != null) {
      testServer.close();
      testServer = null;
      casesOnThisServer = 0;
    }
  }

  /** How many histories were replayed so far. */
  int replayed() {
    return replayed;
  }

  private Replays replays(RunbookTestCase test) {
    if (replays == null) {
      replays = new Replays(RunbookTestServer.server(test.begins(), List.of()));
    }
    return replays;
  }

  @Override
  public void close() {
    stopServer();
    if (replays != null) {
      replays.close();
    }
  }
}
