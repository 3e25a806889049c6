package dev.tasuki.incidents.model;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A run's request that a starter start diagnoses for its incident.
 *
 * @param candidates best first; each is a runbook id followed by {@code NAME=VALUE} parameters
 * @param known {@code NAME=VALUE} pairs for any candidate that requires such a parameter
 */
public record WantedDiagnoses(
    String run, String incident, List<String> candidates, List<String> known) {
  /** The type of the workflow that takes it to a starter. */
  public static final String TYPE = "tasuki-diagnoses";

  public WantedDiagnoses {
    candidates = List.copyOf(candidates);
    known = List.copyOf(known);
  }

  /** The values of those words that are {@code NAME=VALUE}. */
  public static SortedMap<String, Object> values(List<String> words) {
    SortedMap<String, Object> values = new TreeMap<>();
    for (String word : words) {
      String[] sides = word.split("=", 2);
      if (sides.length == 2) {
        values.put(sides[0], sides[1]);
      }
    }
    return values;
  }
}
