package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.testrunner.result.CaseComparison;
import dev.tasuki.testrunner.result.CaseResult;
import dev.tasuki.testrunner.result.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs test cases. They share no lock and no clock, so several can run at once. */
public final class RunbookTestRunner {
  private RunbookTestRunner() {}

  /** Runs a case of a runbook that calls only shipped actions. */
  public static CaseResult play(PinnedRunbook runbook, RunbookTestCase test) {
    return play(runbook, test, StandardCatalogue.get());
  }

  static CaseResult play(PinnedRunbook runbook, RunbookTestCase test, Catalogue catalogue) {
    long begin = System.nanoTime();
    if (test.alert().isPresent()) {
      List<Finding> findings =
          CaseComparison.of(test, AskedTriggers.of(runbook, test, test.alert().get()));
      return new CaseResult(
          test, Optional.empty(), findings, Duration.ofNanos(System.nanoTime() - begin));
    }
    Observed seen =
        new RunbookTestRun(runbook, test, catalogue, new SimulatedEngine(test.begins())).run();
    return new CaseResult(
        test,
        seen.view(),
        CaseComparison.of(test, seen),
        Duration.ofNanos(System.nanoTime() - begin));
  }
}
