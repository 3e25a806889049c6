package dev.tasuki.protocol.api;

import dev.tasuki.values.message.Text;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a one-off run would do. Nothing has been read or recorded yet.
 *
 * @param digest given to a start, it starts these steps on this target and no others
 * @param calls every action with its inputs, in order, without the undo steps
 * @param notes why a line for kubectl or the AWS CLI has become a script
 * @param plan as for any runbook: the changes with their undo, the scripts, and who approves
 */
public record OneOffPlan(
    String digest,
    String reason,
    Optional<String> incident,
    List<Call> calls,
    List<Text> notes,
    PlanAnswer plan) {
  public OneOffPlan {
    calls = List.copyOf(calls);
    notes = List.copyOf(notes);
  }

  /**
   * One step that calls an action.
   *
   * @param title the pasted line, or the title that the author wrote
   */
  public record Call(
      String step, String title, String action, String risk, SortedMap<String, Object> input) {
    public Call {
      input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
    }
  }
}
