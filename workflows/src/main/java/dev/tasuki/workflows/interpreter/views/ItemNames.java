package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runs.view.loop.ItemGroup;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.state.LoopMemory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The values that tell the items of one loop apart, which a comparison of the items ignores. */
final class ItemNames {
  private final List<List<String>> byItem = new ArrayList<>();

  /** A value that several items share, such as a version, names none of them. */
  ItemNames(LoopMemory loop) {
    Map<String, Integer> uses = new LinkedHashMap<>();
    for (Object item : loop.items().orElseThrow()) {
      List<String> values =
          scalars(Kept.read(item))
              .filter(it -> !it.isEmpty())
              .distinct()
              .sorted(Comparator.comparingInt(String::length).reversed())
              .toList();
      values.forEach(value -> uses.merge(value, 1, Integer::sum));
      byItem.add(values);
    }
    for (int i = 0; i < byItem.size(); i++) {
      boolean single = byItem.get(i).size() == 1;
      byItem.set(
          i, byItem.get(i).stream().filter(it -> single || uses.getOrDefault(it, 0) == 1).toList());
    }
  }

  private static Stream<String> scalars(Object value) {
    return switch (value) {
      case Map<?, ?> fields ->
          fields.values().stream().filter(Objects::nonNull).flatMap(ItemNames::scalars);
      case List<?> parts -> parts.stream().filter(Objects::nonNull).flatMap(ItemNames::scalars);
      case String _, Number _ -> Stream.of(value.toString());
      default -> Stream.empty();
    };
  }

  /** Replaces the item's path and names where they stand as whole words. */
  String without(Node item, String text) {
    String general = text.replace(item.path + "/", "");
    for (String name : byItem.get(item.part)) {
      int at = general.indexOf(name);
      while (at >= 0) {
        int end = at + name.length();
        if (!isInWord(general, at - 1) && !isInWord(general, end)) {
          general = general.substring(0, at) + ItemGroup.ITEM + general.substring(end);
          end = at + ItemGroup.ITEM.length();
        }
        at = general.indexOf(name, end);
      }
    }
    return general;
  }

  private static boolean isInWord(String text, int at) {
    return at >= 0
        && at < text.length()
        && text.charAt(at) < 128
        && Character.isLetterOrDigit(text.charAt(at));
  }
}
