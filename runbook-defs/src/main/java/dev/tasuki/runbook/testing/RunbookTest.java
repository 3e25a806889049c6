package dev.tasuki.runbook.testing;

import dev.tasuki.values.problem.Place;
import java.util.List;

/**
 * One test file.
 *
 * @param runbook id of the runbook that it tests
 * @param place of that id
 * @param cases in the order of the file, each with its own name
 */
public record RunbookTest(String runbook, Place place, List<RunbookTestCase> cases) {
  public RunbookTest {
    cases = List.copyOf(cases);
  }
}
