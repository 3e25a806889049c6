package dev.tasuki.runs.view.asked;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A step that runs a script, as far as it is known beforehand.
 *
 * @param input a value that only the run will know stands as {@link #pending}
 * @param facts the place and identity that a preview has found; empty without one
 */
public record ShownScript(
    String title, String action, SortedMap<String, Object> input, SortedMap<String, Object> facts) {
  /** No variable can have this name. */
  private static final String PENDING = "$template";

  public ShownScript {
    input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
    facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
  }

  /** Stands for the future value of a template. Unlike a text, no real value can look like it. */
  public static Object pending(String template) {
    return new TreeMap<>(Map.of(PENDING, template));
  }

  /** The template of a {@link #pending} value; empty for any other value. */
  public static Optional<String> templateOf(Object value) {
    return value instanceof Map<?, ?> map && map.get(PENDING) instanceof String template
        ? Optional.of(template)
        : Optional.empty();
  }
}
