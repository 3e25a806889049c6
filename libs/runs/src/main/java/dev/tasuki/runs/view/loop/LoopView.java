package dev.tasuki.runs.view.loop;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The progress of a loop with many items.
 *
 * @param counts how many items have each {@link ItemState}, by its word
 * @param groups the largest groups of each state, failures first
 * @param items the page that {@link ItemSelection} has asked for
 * @param more whether a further page follows
 */
public record LoopView(
    String path,
    String title,
    int total,
    SortedMap<String, Integer> counts,
    List<ItemGroup> groups,
    List<LoopItem> items,
    boolean more) {
  public LoopView {
    counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
    groups = List.copyOf(groups);
    items = List.copyOf(items);
  }

  public int count(ItemState state) {
    return counts.getOrDefault(state.word(), 0);
  }

  /** Whether some items are done, and others have not run. */
  public boolean stoppedHalfway() {
    return count(ItemState.DONE) > 0 && count(ItemState.WAITING) > 0;
  }

  /** The items that have failed, were unreachable or were skipped. */
  public int failures() {
    return count(ItemState.FAILED) + count(ItemState.UNREACHABLE) + count(ItemState.SKIPPED);
  }
}
