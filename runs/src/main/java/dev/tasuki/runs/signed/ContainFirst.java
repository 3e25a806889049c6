package dev.tasuki.runs.signed;

import java.time.Duration;
import java.util.List;

/**
 * Containments that begin without an approval and are reviewed afterwards; never an irreversible
 * one. Nothing is taken back because nobody reviews it.
 *
 * @param actions of which a gate covers no others
 * @param undoes the actions that take these back
 * @param review group with {@code @} that is paged, and of which a person reviews it
 * @param within after this long without a review responders are paged again, with those behind them
 * @param behind groups to which the reviewing one escalates
 */
public record ContainFirst(
    List<String> actions,
    List<String> undoes,
    String review,
    Duration within,
    List<String> behind) {
  public ContainFirst {
    actions = List.copyOf(actions);
    undoes = List.copyOf(undoes);
    behind = List.copyOf(behind);
  }

  /** As it is written, before anybody has looked who stands behind the group. */
  public ContainFirst(List<String> actions, List<String> undoes, String review, Duration within) {
    this(actions, undoes, review, within, List.of());
  }

  /** The same, with the groups to which the reviewing one escalates. */
  public ContainFirst escalatingTo(List<String> groups) {
    return new ContainFirst(actions, undoes, review, within, groups);
  }

  /** Whether this action may begin so, or, beside the steps that a gate is about, end it. */
  public boolean covers(String action, boolean aside) {
    return actions.contains(action) || (aside && undoes.contains(action));
  }
}
