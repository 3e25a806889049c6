package dev.tasuki.runs.signed;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * The failed items of an earlier run, to which a new run is limited.
 *
 * @param of the id of that run
 * @param loops its outermost loops that had failed items, each as {@code RUNBOOK PATH}
 * @param items the {@link #key keys} of those items
 * @param ran some of the changes that have already run on them, by their labels
 * @param ranCount how many such changes there are
 * @param unknown how many items are left out because their outcome is unknown
 */
public record Rerun(
    String of,
    List<String> loops,
    List<String> items,
    List<String> ran,
    int ranCount,
    int unknown) {
  private static final int DIGITS = 16;

  public Rerun {
    loops = List.copyOf(loops);
    items = List.copyOf(items);
    ran = List.copyOf(ran);
  }

  /** Identifies an item by its value. */
  public static String key(Object item) {
    String digest = Json.digest(item);
    return digest.substring(digest.length() - DIGITS);
  }

  /** Says what has already run on the items, and what is left out. */
  public Text inWords() {
    String named = String.join(", ", ran) + (ranCount > ran.size() ? ", …" : "");
    Text said =
        ranCount == 0
            ? Text.of("rerun.nothing-ran", of)
            : Text.of("rerun.ran", of, ranCount, named);
    return unknown == 0 ? said : Text.join(" ", said, Text.of("rerun.unknown", unknown));
  }
}
