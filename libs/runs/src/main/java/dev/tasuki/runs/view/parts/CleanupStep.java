package dev.tasuki.runs.view.parts;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A step that runs only when another is taken back, or at the end of a group.
 *
 * @param role {@code undo} or {@code finally}
 * @param input what is known of it; the rest says after what it is known
 */
public record CleanupStep(
    String path, String role, String action, SortedMap<String, Object> input) {
  public CleanupStep {
    input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
  }
}
