package dev.tasuki.sandbox.testing;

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

/** What the triggers of a runbook make of a case's alert. */
public final class AskedTriggers {
  private AskedTriggers() {}

  /**
   * What would be started.
   *
   * @param starts one for each trigger that fits: where, how far, and with which parameters
   * @param failures why triggers that fit start nothing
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
