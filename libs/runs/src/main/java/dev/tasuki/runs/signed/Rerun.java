package dev.tasuki.runs.signed;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The unfinished items of an earlier run, to which a new run is limited.
 *
 * @param of the id of that run
 * @param loops the {@link #key keys} of the unfinished items of each outermost loop, by {@code
 *     RUNBOOK PATH}
 * @param items those keys, and two for each unfinished item inside such a one: of its value alone,
 *     and together with the values around it
 * @param ran some of the changes that have already run on them, by their labels
 * @param ranCount how many such changes there are
 * @param unknown the keys of the outermost items that are left out for an unknown outcome
 * @param notBegun the outermost loops that had not begun, and so take their whole lists
 */
public record Rerun(
    String of,
    SortedMap<String, List<String>> loops,
    List<String> items,
    List<String> ran,
    int ranCount,
    List<String> unknown,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> notBegun) {
  private static final int DIGITS = 16;

  public Rerun {
    loops = Collections.unmodifiableSortedMap(new TreeMap<>(loops));
    items = List.copyOf(items);
    ran = List.copyOf(ran);
    unknown = List.copyOf(unknown);
    notBegun = List.copyOf(notBegun);
  }

  /** Identifies an item by its value. */
  public static String key(Object item) {
    String digest = Json.digest(item);
    return digest.substring(digest.length() - DIGITS);
  }

  /** Identifies an item inside others, in whichever order their loops are nested. */
  public static String key(List<Object> around, Object item) {
    return key(Stream.concat(around.stream(), Stream.of(item)).map(Rerun::key).sorted().toList());
  }

  /**
   * The items that a loop takes in the new run. Every loop over an unfinished item is limited, or
   * one might stop hosts that the next would not start. A loop without any is repeated, like a
   * step.
   *
   * @param around the values of the items that enclose the loop, the outermost last
   */
  public List<Object> select(List<Object> around, List<Object> all) {
    Set<String> failed = Set.copyOf(items);

    boolean inFailedItem = !around.isEmpty() && failed.contains(key(around.getLast()));
    List<Object> known = withoutUnknown(all);
    List<Object> taken =
        known.stream()
            .filter(it -> failed.contains(inFailedItem ? key(around, it) : key(it)))
            .toList();
    return taken.isEmpty() ? known : taken;
  }

  /** The items whose outcome is not unknown. */
  public List<Object> withoutUnknown(List<Object> all) {
    Set<String> leftOut = Set.copyOf(unknown);
    return all.stream().filter(it -> !leftOut.contains(key(it))).toList();
  }

  /** Whether an outermost loop over these values is limited to unfinished items. */
  public boolean limits(List<Object> values) {
    return values.stream().map(Rerun::key).anyMatch(Set.copyOf(items)::contains);
  }

  /** How many unfinished items of this loop are not among these values. */
  public int missing(String loop, List<Object> values) {
    Set<String> present = values.stream().map(Rerun::key).collect(Collectors.toSet());
    return (int)
        loops.getOrDefault(loop, List.of()).stream().filter(it -> !present.contains(it)).count();
  }

  /** Says what has already run on the items. */
  public Text inWords() {
    String named = String.join(", ", ran) + (ranCount > ran.size() ? ", …" : "");
    return ranCount == 0
        ? Text.of("rerun.nothing-ran", of)
        : Text.of("rerun.ran", of, ranCount, named);
  }
}
