package dev.tasuki.activities.gitops.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.jgit.diff.Edit;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;

/**
 * The lines of a text, such as a file in a ConfigMap, and the items of a list without names, such
 * as arguments. Later commits may change some of them, and move the others.
 */
public final class FieldItems {
  private FieldItems() {}

  /**
   * The values that take back the change from the wanted values to the bad ones, and keep the lines
   * and items that have been changed since. Where the two collide, the wanted values stay.
   */
  public static Map<ObjectField, String> rebased(
      Map<ObjectField, String> wanted, RenderedObjects bad, RenderedObjects now) {
    Map<ObjectField, String> values = new LinkedHashMap<>();
    wanted.forEach((field, value) -> {
      List<String> present = of(now, field);
      Optional<List<String>> merged =
          isItem(field) || isText(bad.value(field), value)
              ? reverted(with(wanted, bad, field), of(bad, field), present)
              : Optional.empty();
      if (merged.isEmpty()) {
        values.put(field, value);
      } else if (!isItem(field)) {
        values.put(field, String.join("\n", merged.get()));
      } else {
        for (int i = 0; i < Math.max(present.size(), merged.get().size()); i++) {
          String item = i < merged.get().size() ? merged.get().get(i) : "";
          if (!item.equals(now.value(item(field, i)))) {
            values.put(item(field, i), item);
          }
        }
      }
    });
    return values;
  }

  static boolean isItem(ObjectField field) {
    return !field.path().isEmpty() && field.path().getLast().matches("[0-9]{1,4}");
  }

  /** Whether a field has several lines on one side of a change, and exists on both. */
  static boolean isText(String one, String other) {
    return !one.isEmpty() && !other.isEmpty() && (one + other).strip().contains("\n");
  }

  /** The lines of a field, or the items of the list that it is in. */
  static List<String> of(RenderedObjects objects, ObjectField field) {
    return with(Map.of(), objects, field);
  }

  /** The same with other values of some fields. */
  static List<String> with(
      Map<ObjectField, String> values, RenderedObjects objects, ObjectField field) {
    if (!isItem(field)) {
      return List.of(values.getOrDefault(field, objects.value(field)).split("\n", -1));
    }
    List<String> items = new ArrayList<>();
    while (true) {
      ObjectField next = item(field, items.size());
      String value = values.getOrDefault(next, objects.value(next));
      if (value.isEmpty()) {
        return List.copyOf(items);
      }
      items.add(value);
    }
  }

  static ObjectField item(ObjectField any, int position) {
    List<String> path = new ArrayList<>(any.path());
    path.set(path.size() - 1, String.valueOf(position));
    return new ObjectField(any.namespace(), any.object(), path);
  }

  /** Unlike Git's merge, it accepts changes of neighbouring lines. */
  private static Optional<List<String>> reverted(
      List<String> good, List<String> bad, List<String> now) {
    List<Replacement> back = replacements(bad, good);
    List<Replacement> later = replacements(bad, now);
    if (back.isEmpty()
        || later.isEmpty()
        || back.stream().anyMatch(one -> later.stream().anyMatch(one::collides))) {
      return Optional.empty();
    }
    List<Replacement> all = new ArrayList<>(back);
    all.addAll(later);
    all.sort(Comparator.comparingInt(Replacement::from).thenComparingInt(Replacement::to));
    List<String> merged = new ArrayList<>(bad);
    for (Replacement one : all.reversed()) {
      merged.subList(one.from(), one.to()).clear();
      merged.addAll(one.from(), one.items());
    }
    return Optional.of(merged);
  }

  private record Replacement(int from, int to, List<String> items) {
    boolean collides(Replacement other) {
      return (from < other.to && other.from < to) || (from == other.from && to == other.to);
    }
  }

  private static List<Replacement> replacements(List<String> from, List<String> to) {
    List<Edit> edits = new HistogramDiff().diff(RawTextComparator.DEFAULT, raw(from), raw(to));
    return edits.stream()
        .map(edit ->
            new Replacement(
                edit.getBeginA(), edit.getEndA(), to.subList(edit.getBeginB(), edit.getEndB())))
        .toList();
  }

  private static RawText raw(List<String> items) {
    return new RawText(
        items.stream()
            .map(item -> item.replace('\n', '\r') + "\n")
            .collect(Collectors.joining())
            .getBytes(UTF_8));
  }
}
