package dev.tasuki.protocol.api;

import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code GET /api/v1/runs/ID/rerun}: the start that repeats an ended run.
 *
 * @param of the id of that run
 * @param runbookChanged whether the runbook's definition is another one by now
 * @param leftOut the parameters whose values cannot be used again
 */
public record RepeatedStart(
    String of, StartRequest request, boolean runbookChanged, List<String> leftOut) {
  public RepeatedStart {
    leftOut = List.copyOf(leftOut);
  }

  /** How it differs from that run, for whoever is about to start it. */
  public List<Text> differences() {
    List<Text> differences = new ArrayList<>();
    if (runbookChanged) {
      differences.add(Text.of("again.changed"));
    }
    if (!leftOut.isEmpty()) {
      differences.add(Text.of("again.left-out", String.join(", ", leftOut)));
    }
    return differences;
  }
}
