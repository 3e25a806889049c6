package dev.tasuki.runs.signed;

import java.time.Duration;
import java.util.List;

/**
 * Containment actions that start without approval and are reviewed afterwards; never irreversible
 * ones. A missing review does not cause a rollback.
 *
 * @param actions the permitted actions; a gate qualifies only if it covers no others
 * @param undoes the actions that undo them
 * @param review the group, with {@code @}, that is paged to review
 * @param within the time without a review after which the page is repeated and escalated
 * @param behind the groups that the reviewing group escalates to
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

  /** As configured, before the escalation groups are resolved. */
  public ContainFirst(List<String> actions, List<String> undoes, String review, Duration within) {
    this(actions, undoes, review, within, List.of());
  }

  /** The same, with the groups to which the reviewing one escalates. */
  public ContainFirst escalatingTo(List<String> groups) {
    return new ContainFirst(actions, undoes, review, within, groups);
  }

  /**
   * Whether the action is a permitted containment or, in an undo or {@code finally} step, undoes
   * one.
   */
  public boolean covers(String action, boolean aside) {
    return actions.contains(action) || (aside && undoes.contains(action));
  }
}
