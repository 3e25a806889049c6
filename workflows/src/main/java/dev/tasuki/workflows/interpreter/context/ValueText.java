package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runs.view.StartCommandLine;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Durations and values as users write them. */
public final class ValueText {
  private ValueText() {}

  public static String of(Duration duration) {
    return DurationText.write(Duration.ofSeconds(Math.max(0, duration.toSeconds())));
  }

  /** A JSON value as it is typed on a command line. */
  public static String of(Object json) {
    return StartCommandLine.typed(json);
  }

  /** Names a loop item for a label. A record is shown by its naming field, never as JSON. */
  static String nameOf(Object item) {
    return switch (item) {
      case Map<?, ?> fields ->
          Stream.of("object", "name", "id", "key", "title")
              .flatMap(field -> Stream.ofNullable(fields.get(field)))
              .map(ValueText::nameOf)
              .filter(name -> !name.isEmpty())
              .findFirst()
              .orElse("");
      case List<?> parts ->
          parts.stream()
              .filter(Objects::nonNull)
              .map(ValueText::nameOf)
              .filter(name -> !name.isEmpty())
              .collect(Collectors.joining(","));
      default -> of(item);
    };
  }

  /** Formats a quorum, such as {@code 2 members of @sre and @dba or @csirt}. */
  public static Text approvers(List<List<String>> approvals) {
    return approvals.stream()
        .distinct()
        .map(groups -> members(Collections.frequency(approvals, groups), anyOf(groups)))
        .reduce((one, other) -> Text.of("quorum.and", one, other))
        .orElse(Text.EMPTY);
  }

  private static Text members(int number, Text groups) {
    return number == 1 ? groups : Text.of("quorum.members", number, groups);
  }

  /** Formats alternative groups, such as {@code @dba or @csirt}. */
  public static Text anyOf(List<String> groups) {
    return groups.stream()
        .map(Text::literal)
        .reduce((one, other) -> Text.of("quorum.or", one, other))
        .orElse(Text.EMPTY);
  }

  /** Lists the paths whose memory matches, each in quotes. */
  public static <T> Text paths(SortedMap<String, T> memories, Predicate<T> wanted, Text none) {
    List<String> paths =
        memories.entrySet().stream()
            .filter(e -> wanted.test(e.getValue()))
            .map(e -> "\"" + e.getKey() + "\"")
            .toList();
    return paths.isEmpty() ? none : Text.literal(String.join(", ", paths));
  }
}
