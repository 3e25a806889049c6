package dev.tasuki.protocol.activity;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A read that a worker may do directly after the one that it was called for. All else of its call
 * is that of the first one: see {@link ActionCall#of}.
 *
 * @param step path of the step
 */
public record NextRead(
    String action, String step, SortedMap<String, Object> input, Optional<Keeping> keeping) {

  public NextRead {
    input = Collections.unmodifiableSortedMap(new TreeMap<>(input));
  }
}
