package dev.tasuki.sandbox.scenario;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.fake.Effect;
import java.util.List;

/**
 * What came of a scenario.
 *
 * @param end the last run
 * @param changes counted at the cluster, at AWS and at the Git server
 */
public record FinishedScenario(RunView end, List<Effect> changes, List<PlayCheck> checks) {
  /**
   * One thing that has to hold; unless it is about an undo, the key is one of the demo's messages.
   */
  public record PlayCheck(String key, boolean holds, String found) {}

  public List<PlayCheck> broken() {
    return checks.stream().filter(check -> !check.holds()).toList();
  }
}
