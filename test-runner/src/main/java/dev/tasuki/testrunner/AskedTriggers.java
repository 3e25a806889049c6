package dev.tasuki.testrunner;

import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.runbook.trigger.TriggerMatcher.Match;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Matches a test case's alert against a runbook's triggers. */
public final class AskedTriggers {
  private AskedTriggers() {}

  /**
   * The runs that would start.
   *
   * @param starts the target, mode and parameters for each matching trigger
   * @param failures why matching triggers could not start a run
   */
  public record Found(List<SortedMap<String, Object>> starts, List<Text> failures) {
    public Found {
      starts = List.copyOf(starts);
      failures = List.copyOf(failures);
    }
  }

  static Found of(PinnedRunbook runbook, RunbookTestCase test, RunbookTestAlert alert) {
    List<SortedMap<String, Object>> starts = new ArrayList<>();
    List<Text> failures = new ArrayList<>();
    for (boolean otherwise : new boolean[] {false, true}) {
      TriggerMatcher.Found found =
          TriggerMatcher.match(
              runbook.definition(), alert.source(), alert.seen(test.begins()), otherwise);
      found.matches().forEach(match -> starts.add(start(match)));
      failures.addAll(found.failures());
    }
    return new Found(starts, failures);
  }

  private static SortedMap<String, Object> start(Match match) {
    SortedMap<String, Object> start = new TreeMap<>();
    start.put("target", match.targetName());
    start.put("start", match.start().word());
    start.put("params", match.parameters());
    return start;
  }
}
