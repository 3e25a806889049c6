package dev.tasuki.runbook.testing;

import dev.tasuki.runbook.definition.RunbookDefinition;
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

  /** The group that owns the simulated target, and approves the gates of a test. */
  public static String ownerOf(RunbookDefinition runbook) {
    return runbook.owner().isEmpty() ? "@test-owners" : runbook.owner();
  }
}
