package dev.tasuki.activities.kubernetes;

import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;

/**
 * Shows approvers an untrusted, possibly very long list of texts. The output is bounded, and a long
 * list starts with its count so that truncation cannot hide it.
 */
record BoundedTexts(List<String> items) {
  /** How many characters of a fact Slack shows. */
  private static final int SHORT = 90;

  /** How many characters of an effect Slack shows. */
  private static final int LINE = 140;

  BoundedTexts {
    items = List.copyOf(items);
  }

  /** In one text of about {@code most} characters. */
  Text text(int most) {
    if (joined(items).length() <= SHORT) {
      return all();
    }
    List<String> some = packed(most).getFirst();
    return Text.of("fact.list", items.size(), last(some, some.size()));
  }

  /** In at most {@code most} lines. */
  List<Text> lines(Text head, int most) {
    List<List<String>> packed = packed(LINE - head.english().length() - 1);
    if (packed.size() <= 1) {
      return List.of(Text.of("list.named", head, all()));
    }
    List<List<String>> shown = packed.subList(0, Math.min(most, packed.size()));
    List<Text> lines = new ArrayList<>();
    shown.forEach(line -> lines.add(Text.literal(joined(line))));
    lines.set(lines.size() - 1, last(shown.getLast(), shown.stream().mapToInt(List::size).sum()));
    lines.set(0, Text.of("list.counted", head, items.size(), lines.getFirst()));
    return List.copyOf(lines);
  }

  private Text all() {
    return items.isEmpty() ? Text.of("fact.none") : Text.literal(joined(items));
  }

  private Text last(List<String> line, int shown) {
    return shown == items.size()
        ? Text.literal(joined(line))
        : Text.of("fact.list.more", joined(line), items.size() - shown);
  }

  private List<List<String>> packed(int width) {
    List<List<String>> lines = new ArrayList<>();
    int length = width;
    for (String item : items) {
      length += item.length() + 2;
      if (length > width) {
        lines.add(new ArrayList<>());
        length = item.length();
      }
      lines.getLast().add(item);
    }
    return lines;
  }

  private static String joined(List<String> items) {
    return String.join(", ", items);
  }
}
