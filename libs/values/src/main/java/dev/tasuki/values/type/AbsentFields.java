package dev.tasuki.values.type;

import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Notes in JSON which fields of a {@link CompletedRecord} were absent. A list of their names would
 * double the size of an answer, so the note has one bit for each field, depth first and sorted by
 * name.
 */
public final class AbsentFields {
  /** The key of the note, in the outermost record. */
  public static final String KEY = "$absent";

  private final BitSet bits;
  private int position;

  private AbsentFields(BitSet bits) {
    this.bits = bits;
  }

  /** Returns the completed record with a note of the fields that {@code given} lacks. */
  public static SortedMap<String, Object> noted(Map<String, Object> completed, Object given) {
    AbsentFields note = new AbsentFields(new BitSet());
    note.compare(completed, given);
    SortedMap<String, Object> json = new TreeMap<>(completed);
    if (!note.bits.isEmpty()) {
      json.put(KEY, Base64.getEncoder().encodeToString(note.bits.toByteArray()));
    }
    return json;
  }

  /** Reverses {@link #noted}. A record without a note is returned unchanged. */
  static Map<?, ?> restored(Map<?, ?> json) {
    if (!(json.get(KEY) instanceof String note)) {
      return json;
    }
    SortedMap<String, Object> fields = sorted(json);
    fields.remove(KEY);
    return (Map<?, ?>)
        new AbsentFields(BitSet.valueOf(Base64.getDecoder().decode(note))).restore(fields);
  }

  private void compare(@Nullable Object completed, @Nullable Object given) {
    if (completed instanceof Map<?, ?> record) {
      sorted(record)
          .forEach((name, field) -> {
            Object sent = given instanceof Map<?, ?> fields ? fields.get(name) : null;
            bits.set(position++, sent == null && field != null);
            compare(field, sent);
          });
    } else if (completed instanceof List<?> items) {
      for (int i = 0; i < items.size(); i++) {
        compare(items.get(i), given instanceof List<?> sent ? sent.get(i) : null);
      }
    }
  }

  private Object restore(Object json) {
    if (json instanceof Map<?, ?> record) {
      SortedMap<String, Object> fields = sorted(record);
      Set<String> absent = new TreeSet<>();
      for (Map.Entry<String, Object> field : fields.entrySet()) {
        if (bits.get(position++)) {
          absent.add(field.getKey());
        }
        field.setValue(restore(field.getValue()));
      }
      return CompletedRecord.of(CompletedRecord.each(fields, field -> field), absent);
    }
    if (json instanceof List<?> items) {
      List<Object> restored = new ArrayList<>(items);
      restored.replaceAll(this::restore);
      return restored;
    }
    return json;
  }

  private static SortedMap<String, Object> sorted(Map<?, ?> record) {
    SortedMap<String, Object> fields = new TreeMap<>();
    record.forEach((name, field) -> fields.put(name.toString(), field));
    return fields;
  }
}
