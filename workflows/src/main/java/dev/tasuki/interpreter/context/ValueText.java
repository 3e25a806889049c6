package dev.tasuki.interpreter.context;

import dev.tasuki.json.Json;
import dev.tasuki.switchboard.Pause;
import dev.tasuki.type.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Durations and values as people write them. */
public final class ValueText {
  private ValueText() {}

  public static String of(Duration duration) {
    return DurationText.write(Duration.ofSeconds(Math.max(0, duration.toSeconds())));
  }

  /** A JSON value as it is typed on a command line. */
  public static String of(Object json) {
    return switch (json) {
      case String text -> text;
      case List<?> list -> String.join(",", list.stream().map(ValueText::of).toList());
      default -> Json.write(json);
    };
  }

  /** One argument of a shell, whatever stands in it. */
  static String shell(String argument) {
    return argument.matches("[A-Za-z0-9_@%+=:,./-]+")
        ? argument
        : "'" + argument.replace("'", "'\\''") + "'";
  }

  /** Such as {@code 2 members of @sre and @dba or @csirt}. */
  public static String approvers(List<List<String>> approvals) {
    List<String> each = approvals.stream().map(groups -> String.join(" or ", groups)).toList();
    return each.stream()
        .distinct()
        .map(groups -> members(Collections.frequency(each, groups), groups))
        .collect(Collectors.joining(" and "));
  }

  private static String members(int number, String groups) {
    return number == 1 ? groups : "%d members of %s".formatted(number, groups);
  }

  public static String paused(Pause pause) {
    return pause.inWords() + ". To go on: " + pause.resume();
  }

  /** The paths whose memory is as wanted, each in quotes. */
  public static <T> String paths(SortedMap<String, T> memories, Predicate<T> wanted, String none) {
    List<String> paths =
        memories.entrySet().stream()
            .filter(e -> wanted.test(e.getValue()))
            .map(e -> "\"" + e.getKey() + "\"")
            .toList();
    return paths.isEmpty() ? none : String.join(", ", paths);
  }
}
