package dev.tasuki.values.type;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes expression values as JSON that preserves their types, for values without a declared type.
 * A duration, timestamp or optional becomes a map with one key, such as {@code $duration}.
 */
public final class Kept {
  private static final String MARK = "$";
  private static final String DURATION = "$duration";
  private static final String TIMESTAMP = "$timestamp";
  private static final String SOME = "$some";
  private static final String NONE = "$none";
  private static final String MAP = "$map";

  private Kept() {}

  /** The value as JSON. */
  public static Object write(Object value) {
    return switch (value) {
      case Duration duration -> marked(DURATION, duration.toString());
      case Instant instant -> marked(TIMESTAMP, instant.toString());
      case Optional<?> optional ->
          optional.map(v -> marked(SOME, write(v))).orElseGet(() -> marked(NONE, true));
      case List<?> list -> ListWithNulls.each(list, Kept::write);
      case Map<?, ?> map -> {
        SortedMap<String, Object> entries = new TreeMap<>(CompletedRecord.each(map, Kept::write));
        boolean likeMarked = entries.keySet().stream().anyMatch(name -> name.startsWith(MARK));
        if (likeMarked || CompletedRecord.absentIn(map).isEmpty()) {
          yield likeMarked ? marked(MAP, entries) : entries;
        }
        SortedMap<String, Object> given = new TreeMap<>(entries);
        given.keySet().removeAll(CompletedRecord.absentIn(map));
        yield AbsentFields.noted(entries, given);
      }
      default -> value;
    };
  }

  /**
   * The value that was written.
   *
   * @throws RunbookException {@code EXPRESSION_INVALID} when it is no such value
   */
  public static Object read(Object json) {
    return switch (json) {
      case List<?> list -> ListWithNulls.of(ListWithNulls.each(list, Kept::read));
      case Map<?, ?> map when map.size() == 1 -> single(map);
      case Map<?, ?> map -> entries(AbsentFields.restored(map));
      default ->
          Values.fromCel(json)
              .orElseThrow(() ->
                  new RunbookException(
                      RunbookError.EXPRESSION_INVALID, Text.of("value.kept-unknown")));
    };
  }

  private static Object single(Map<?, ?> map) {
    Map.Entry<?, ?> entry = map.entrySet().iterator().next();
    Object value = entry.getValue();
    return switch (String.valueOf(entry.getKey())) {
      case DURATION -> Duration.parse(String.valueOf(value));
      case TIMESTAMP -> Instant.parse(String.valueOf(value));
      case SOME -> Optional.of(read(value));
      case NONE -> Optional.empty();
      case MAP -> value instanceof Map<?, ?> inner ? entries(inner) : entries(map);
      default -> entries(map);
    };
  }

  private static SortedMap<String, Object> entries(Map<?, ?> map) {
    return CompletedRecord.of(CompletedRecord.each(map, Kept::read), CompletedRecord.absentIn(map));
  }

  private static SortedMap<String, Object> marked(String mark, Object value) {
    SortedMap<String, Object> one = new TreeMap<>();
    one.put(mark, value);
    return one;
  }
}
