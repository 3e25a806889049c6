package dev.tasuki.testrunner.result;

import dev.tasuki.testrunner.RunbookTestFile;
import java.util.List;
import java.util.Optional;

/**
 * The results of one test file.
 *
 * @param coverage absent if no case ran
 */
public record FileResult(
    RunbookTestFile file, List<CaseResult> cases, Optional<Coverage> coverage) {
  public FileResult {
    cases = List.copyOf(cases);
  }

  public long failed() {
    return cases.stream().filter(one -> !one.passed()).count();
  }

  String runbook() {
    return file.test().map(test -> test.runbook()).orElse("");
  }
}
