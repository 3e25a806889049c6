package dev.tasuki.cli.importer.rundeck;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A mapping in a job, which remembers the keys that were read. Reading a key means that the draft
 * carries it over or explains it, so all other keys can be listed. A value of an unexpected shape
 * does not count as read.
 */
final class JobFields {
  private final String path;
  private final Map<?, ?> values;
  private final Set<String> read = new HashSet<>();
  private final Map<String, List<JobFields>> opened = new HashMap<>();

  JobFields(Map<?, ?> values) {
    this("", values);
  }

  private JobFields(String path, Map<?, ?> values) {
    this.path = path;
    this.values = values;
  }

  boolean has(String key) {
    Object value = values.get(key);
    return value != null && !isEmpty(value);
  }

  List<String> keys() {
    return values.keySet().stream().map(Object::toString).toList();
  }

  /** The text, without counting as read; empty if there is none. */
  String peek(String key) {
    return values.get(key) instanceof String text ? text : "";
  }

  /** All that stands under a key as one text, without counting as read. */
  String peekAll(String key) {
    return String.valueOf(values.get(key));
  }

  boolean peekFlag(String key) {
    return peek(key).strip().matches("(?i)true|yes|on");
  }

  String text(String key) {
    if (values.get(key) instanceof String) {
      read.add(key);
    }
    return peek(key);
  }

  boolean flag(String key) {
    skipIf(key, "true|yes|on|false|no|off");
    return peekFlag(key);
  }

  /** For a flag that is true unless the file says otherwise. */
  boolean isOff(String key) {
    return !flag(key) && read.contains(key);
  }

  /** Counts the key as read if its value is one that needs nothing in the draft. */
  void skipIf(String key, String pattern) {
    if (values.get(key) instanceof String text && text.strip().matches("(?is)" + pattern)) {
      read.add(key);
    }
  }

  /** Counts these keys as read, with everything below them. */
  void skip(String... keys) {
    read.addAll(List.of(keys));
  }

  List<String> texts(String key) {
    if (values.get(key) instanceof List<?> list
        && list.stream().allMatch(String.class::isInstance)) {
      read.add(key);
      return list.stream().map(Object::toString).toList();
    }
    return has(key) && values.get(key) instanceof String ? List.of(text(key)) : List.of();
  }

  /** The mapping under a key, or an empty one. */
  JobFields fields(String key) {
    return values.get(key) instanceof Map
        ? list(key).getFirst()
        : new JobFields(path + key + ".", Map.of());
  }

  /** The mappings of a list. A single mapping counts as a list of one. */
  List<JobFields> list(String key) {
    if (values.get(key) instanceof Map<?, ?> map) {
      return opened.computeIfAbsent(key, _ -> List.of(new JobFields(path + key + ".", map)));
    }
    if (!(values.get(key) instanceof List<?> items)
        || !items.stream().allMatch(Map.class::isInstance)) {
      return List.of();
    }
    List<JobFields> all = new ArrayList<>();
    for (Object item : items) {
      all.add(new JobFields(path + key + "[" + (all.size() + 1) + "].", (Map<?, ?>) item));
    }
    return opened.computeIfAbsent(key, _ -> all);
  }

  /** The paths of all keys that have a value and were not read, in the order of the file. */
  List<String> unread() {
    List<String> paths = new ArrayList<>();
    values.forEach((name, value) -> {
      String key = name.toString();
      if (read.contains(key) || isEmpty(value)) {
        return;
      }
      if (opened.containsKey(key)) {
        opened.get(key).forEach(inner -> paths.addAll(inner.unread()));
      } else {
        paths.add(path + key);
      }
    });
    return paths;
  }

  private static boolean isEmpty(Object value) {
    return (value instanceof String text && text.isBlank())
        || value.equals(Map.of())
        || value.equals(List.of());
  }
}
