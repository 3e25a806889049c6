package dev.tasuki.runs.breaker;

import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A run that an alert was allowed to start.
 *
 * @param changing as in {@link StormAsk#changing}
 * @param chain for each runbook and unhealthy object, the length of the chain of runs whose changes
 *     each triggered the next, including this run
 */
public record AdmittedStart(
    String runbook, String run, boolean changing, Instant at, SortedMap<String, Integer> chain) {
  public AdmittedStart {
    chain = Collections.unmodifiableSortedMap(new TreeMap<>(chain));
  }

  static String link(String runbook, String thing) {
    return runbook + " " + thing;
  }

  AdmittedStart without(String otherRunbook) {
    SortedMap<String, Integer> shorter = new TreeMap<>(chain);
    shorter.keySet().removeIf(key -> key.startsWith(link(otherRunbook, "")));
    return new AdmittedStart(runbook, run, changing, at, shorter);
  }
}
