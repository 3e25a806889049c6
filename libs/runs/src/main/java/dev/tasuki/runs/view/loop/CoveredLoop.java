package dev.tasuki.runs.view.loop;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;
import java.util.Optional;

/**
 * A loop that an approval request covers.
 *
 * @param items how many of its items the request covers
 * @param waves the size of each wave
 * @param uncounted the steps after whose failure an item goes on, so that it stops no loop
 * @param groups items whose changes are alike, the largest group first. A folded view has the steps
 *     of the first item of each
 * @param others how many items are in none of these groups
 * @param earlierText what an earlier run has already run on these items; may be empty
 * @param repeats why its list may have equal items
 */
public record CoveredLoop(
    String path,
    int items,
    List<Integer> waves,
    int atOnce,
    int stopAfter,
    int tolerate,
    List<String> uncounted,
    List<ItemGroup> groups,
    int others,
    @WithEnglish("earlier") Text earlierText,
    Optional<String> repeats) {
  public CoveredLoop {
    waves = List.copyOf(waves);
    uncounted = List.copyOf(uncounted);
    groups = List.copyOf(groups);
  }
}
