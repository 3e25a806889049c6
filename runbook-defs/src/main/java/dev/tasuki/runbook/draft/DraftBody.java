package dev.tasuki.runbook.draft;

import java.util.List;

/**
 * What was read of a file.
 *
 * @param title empty if it has none; likewise the summary
 * @param decisions that are open and belong to no step
 * @param after text that follows the last step
 */
public record DraftBody(
    String title,
    String summary,
    List<DraftStep> steps,
    List<String> decisions,
    List<String> after) {
  public DraftBody {
    steps = List.copyOf(steps);
    decisions = List.copyOf(decisions);
    after = List.copyOf(after);
  }
}
