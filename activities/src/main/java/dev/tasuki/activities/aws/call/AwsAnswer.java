package dev.tasuki.activities.aws.call;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What AWS answered, or a structure within it. A path such as {@code reservations.instances.state}
 * leads through structures and through all items of lists.
 *
 * @param fields named as in the SDK for Java; what AWS left out is absent. Numbers are {@code Long}
 *     or {@code Double}, times ISO-8601 text, bytes Base64 text
 * @param requestId as CloudTrail has it; empty if AWS gave none
 */
public record AwsAnswer(SortedMap<String, Object> fields, String requestId) {
  public AwsAnswer {
    fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
  }

  /** All values at a path. */
  public List<Object> values(String path) {
    Stream<Object> found = Stream.of(fields);
    for (String name : path.split("\\.", -1)) {
      found = found.flatMap(value -> below(value, name));
    }
    return found.toList();
  }

  private static Stream<?> below(Object value, String name) {
    Object inner = value instanceof Map<?, ?> map ? map.get(name) : null;
    return inner instanceof List<?> items ? items.stream() : Stream.ofNullable(inner);
  }

  /** The first value at a path. */
  public Optional<Object> find(String path) {
    return values(path).stream().findFirst();
  }

  /** Empty if it is absent. */
  public String text(String path) {
    return find(path).map(Object::toString).orElse("");
  }

  /** Zero if it is absent. */
  public long number(String path) {
    return find(path).orElse(0) instanceof Number number ? number.longValue() : 0;
  }

  /** False if it is absent. */
  public boolean bool(String path) {
    return find(path).orElse(false).equals(true);
  }

  public List<String> texts(String path) {
    return values(path).stream().map(Object::toString).toList();
  }

  /** The structures at a path. */
  public List<AwsAnswer> items(String path) {
    return values(path).stream()
        .flatMap(value -> value instanceof Map<?, ?> map ? Stream.of(part(map)) : Stream.empty())
        .toList();
  }

  private AwsAnswer part(Map<?, ?> structure) {
    SortedMap<String, Object> named = new TreeMap<>();
    structure.forEach((name, value) -> named.put(name.toString(), value));
    return new AwsAnswer(named, requestId);
  }

  /** Without the values, which may be secret. */
  @Override
  public String toString() {
    return "answer " + requestId + " " + fields.keySet();
  }
}
