package dev.tasuki.values.type;

import com.google.common.collect.ForwardingSortedMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A record in which the fields that its source left out are filled with empty values. Expressions
 * read every field, and the source gets back only those that it sent.
 */
public final class CompletedRecord extends ForwardingSortedMap<String, Object> {
  private final SortedMap<String, Object> fields;
  private final Set<String> absent;

  private CompletedRecord(SortedMap<String, Object> fields, Set<String> absent) {
    this.fields = fields;
    this.absent = Set.copyOf(absent);
  }

  /** Returns an unmodifiable record, which is a plain map if no field was absent. */
  public static SortedMap<String, Object> of(SortedMap<String, Object> fields, Set<String> absent) {
    SortedMap<String, Object> fixed = Collections.unmodifiableSortedMap(fields);
    return absent.isEmpty() ? fixed : new CompletedRecord(fixed, absent);
  }

  /** Returns the names of the fields that were filled in. A plain map has none. */
  public static Set<String> absentIn(Map<?, ?> record) {
    return record instanceof CompletedRecord completed ? completed.absent : Set.of();
  }

  /** Returns the value without the fields that were filled in, at any depth. */
  public static Object asGiven(Object value) {
    return switch (value) {
      case Map<?, ?> record -> {
        SortedMap<String, Object> given = new TreeMap<>();
        record.forEach((name, field) -> given.put(name.toString(), asGiven(field)));
        given.keySet().removeAll(absentIn(record));
        yield given;
      }
      case List<?> items -> items.stream().map(CompletedRecord::asGiven).toList();
      case Optional<?> optional -> optional.map(CompletedRecord::asGiven);
      default -> value;
    };
  }

  @Override
  protected SortedMap<String, Object> delegate() {
    return fields;
  }
}
