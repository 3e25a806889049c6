package dev.tasuki.values.type;

import com.google.common.collect.ForwardingSortedMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A record that expressions see otherwise than its source gave it. They read an empty value in a
 * field that the source left out, and find no field where it sent null. The source gets back what
 * it sent.
 */
public final class CompletedRecord extends ForwardingSortedMap<String, Object> {
  private final SortedMap<String, Object> fields;
  private final Set<String> absent;

  private final SortedMap<String, @Nullable Object> withNulls;

  private CompletedRecord(SortedMap<String, @Nullable Object> withNulls, Set<String> absent) {
    SortedMap<String, Object> present = new TreeMap<>(withNulls);
    present.values().removeIf(Objects::isNull);
    this.fields = Collections.unmodifiableSortedMap(present);
    this.withNulls = withNulls;
    this.absent = Set.copyOf(absent);
  }

  /** Returns an unmodifiable record, which is a plain map if no field was absent or null. */
  public static SortedMap<String, Object> of(
      SortedMap<String, @Nullable Object> fields, Set<String> absent) {
    SortedMap<String, Object> fixed = Collections.unmodifiableSortedMap(fields);
    return absent.isEmpty() && !fields.containsValue(null)
        ? fixed
        : new CompletedRecord(fields, absent);
  }

  /** Converts the fields of any record, and keeps those that are null. */
  public static SortedMap<String, @Nullable Object> each(
      Map<?, ?> record, UnaryOperator<Object> convert) {
    SortedMap<String, @Nullable Object> fields = new TreeMap<>();
    (record instanceof CompletedRecord completed ? completed.withNulls : record)
        .forEach((name, field) ->
            fields.put(String.valueOf(name), field == null ? null : convert.apply(field)));
    return fields;
  }

  /** Returns the names of the fields that were filled in. A plain map has none. */
  public static Set<String> absentIn(Map<?, ?> record) {
    return record instanceof CompletedRecord completed ? completed.absent : Set.of();
  }

  /** Returns the value without the fields that were filled in, at any depth. */
  public static Object asGiven(Object value) {
    return switch (value) {
      case Map<?, ?> record -> {
        SortedMap<String, @Nullable Object> given = each(record, CompletedRecord::asGiven);
        given.keySet().removeAll(absentIn(record));
        yield given;
      }
      case List<?> items -> ListWithNulls.each(items, CompletedRecord::asGiven);
      case Optional<?> optional -> optional.map(CompletedRecord::asGiven);
      default -> value;
    };
  }

  @Override
  protected SortedMap<String, Object> delegate() {
    return fields;
  }
}
