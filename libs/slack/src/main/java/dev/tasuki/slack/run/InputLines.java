package dev.tasuki.slack.run;

import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the input or the facts of a step value by value, so that no JSON is shown or cut. */
record InputLines(Locale language) {
  private static final int IN_A_LINE = 8;
  private static final int MOST_LINES = 5;

  /** One line, which counts the values that it has no room for. */
  String brief(Map<?, ?> values) {
    return String.join(", ", Lines.first(entries("", values).toList(), IN_A_LINE, language));
  }

  /** As many lines as a window has room for. */
  List<String> whole(Map<?, ?> values) {
    List<String> all = Lines.first(entries("", values).toList(), IN_A_LINE * MOST_LINES, language);
    return all.stream()
        .gather(Gatherers.windowFixed(IN_A_LINE))
        .map(line -> String.join(", ", line))
        .toList();
  }

  private Stream<String> values(String path, Object value) {
    if (value instanceof Map<?, ?> map && !map.isEmpty()) {
      return entries(path + ".", map);
    }
    if (value instanceof List<?> list && !list.isEmpty()) {
      return IntStream.range(0, list.size())
          .boxed()
          .flatMap(
              at -> values(list.size() == 1 ? path : path + "." + (at + 1), orNull(list.get(at))));
    }
    boolean empty = value instanceof Map<?, ?> || value instanceof List<?> || value.equals("");
    String shown =
        empty ? Text.of("chat.step.empty").in(language) : SlackText.code(value.toString(), 200);
    return Stream.of(SlackText.line(path, 80) + " " + shown);
  }

  private Stream<String> entries(String prefix, Map<?, ?> map) {
    return map.entrySet().stream()
        .flatMap(entry -> values(prefix + entry.getKey(), orNull(entry.getValue())));
  }

  private static Object orNull(@Nullable Object value) {
    return value == null ? "null" : value;
  }
}
