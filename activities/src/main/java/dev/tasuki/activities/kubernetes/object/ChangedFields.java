package dev.tasuki.activities.kubernetes.object;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a {@link FieldHandler} changes.
 *
 * @param pointers JSON pointers; empty if the object itself is unchanged
 * @param rollback whether the change restores an earlier release
 */
public record ChangedFields(ObjectPlace place, List<String> pointers, boolean rollback) {
  public ChangedFields {
    pointers = List.copyOf(pointers);
  }

  /** One field, or a part of the object. */
  public static ChangedFields of(ObjectPlace place, String pointer) {
    return new ChangedFields(place, List.of(pointer), false);
  }

  /** The fields that a patch or manifest sets. A list counts as one field. */
  public static ChangedFields of(ObjectPlace place, Map<String, Object> patch) {
    return new ChangedFields(place, pointers("", patch).toList(), false);
  }

  private static Stream<String> pointers(String above, @Nullable Object value) {
    if (!(value instanceof Map<?, ?> map) || map.isEmpty()) {
      return Stream.of(above);
    }
    return map.entrySet().stream()
        .flatMap(field ->
            pointers(
                above + "/" + String.valueOf(field.getKey()).replace("~", "~0").replace("/", "~1"),
                field.getValue()));
  }
}
