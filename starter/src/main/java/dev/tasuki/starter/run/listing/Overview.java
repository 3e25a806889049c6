package dev.tasuki.starter.run.listing;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.workflows.run.memo.Waiting;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How all open runs and locks stood at one look.
 *
 * @param runs how many are in each state
 * @param open what users have to do, the oldest first
 */
public record Overview(SortedMap<RunState, Long> runs, List<Open> open, Locks locks) {
  public Overview {
    runs = Collections.unmodifiableSortedMap(new TreeMap<>(runs));
    open = List.copyOf(open);
  }

  /**
   * The open requests of one runbook that wait for one group.
   *
   * @param group the group that may respond, or several separated by spaces
   * @param since when the oldest began
   */
  public record Open(Waiting.What what, String runbook, String group, long number, Instant since) {
    Open with(Open other) {
      return new Open(
          what,
          runbook,
          group,
          number + other.number,
          since.isBefore(other.since) ? since : other.since);
    }
  }

  /**
   * All locks.
   *
   * @param held how many some run has
   * @param waiting how many runs wait for one
   * @param since when the one that is held longest was taken; absent where none is held
   */
  public record Locks(long held, long waiting, Optional<Instant> since) {}
}
