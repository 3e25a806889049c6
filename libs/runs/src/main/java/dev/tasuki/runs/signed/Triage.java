package dev.tasuki.runs.signed;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Marks a diagnosis that the triage of an incident has started, and the runs below it.
 *
 * @param run the id of the triage
 * @param shortened the durations that it has set for a quick result, as ISO-8601 text. They are
 *     known by value, since a child run or a proposal may get them under another name
 */
public record Triage(String run, List<String> shortened) {
  public Triage {
    shortened = List.copyOf(shortened);
  }

  /** The parameters that an execution may take over; for the others it has its defaults. */
  public SortedMap<String, Object> forExecution(SortedMap<String, Object> parameters) {
    SortedMap<String, Object> kept = new TreeMap<>(parameters);
    kept.values().removeIf(value -> value instanceof String text && shortened.contains(text));
    return kept;
  }
}
