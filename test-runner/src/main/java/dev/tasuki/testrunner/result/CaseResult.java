package dev.tasuki.testrunner.result;

import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.runs.view.RunView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One case, run.
 *
 * @param view of the run as it was last seen
 * @param took of real time
 */
public record CaseResult(
    RunbookTestCase test, Optional<RunView> view, List<Finding> findings, Duration took) {
  public CaseResult {
    findings = List.copyOf(findings);
  }

  public boolean passed() {
    return findings.isEmpty();
  }
}
