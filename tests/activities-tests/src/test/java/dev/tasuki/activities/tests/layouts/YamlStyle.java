package dev.tasuki.activities.tests.layouts;

import com.google.common.hash.Hashing;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One of the ways in which people write YAML. A line keeps its quotes and its comment when other
 * lines change.
 */
record YamlStyle(long seed) {
  private static final Pattern PLAIN = Pattern.compile("(?![\\d.]+$)[\\w./][-\\w./:=]*");

  /** Keys and values in turn. Empty lists and mappings are left out. */
  static Map<String, Object> map(Object... pairs) {
    Map<String, Object> map = new LinkedHashMap<>();
    for (int index = 0; index < pairs.length; index += 2) {
      Object value = pairs[index + 1];
      if (!value.equals(List.of()) && !value.equals(Map.of())) {
        map.put((String) pairs[index], value);
      }
    }
    return map;
  }

  YamlStyle of(String file) {
    return new YamlStyle(hash(file));
  }

  /** A whole file. */
  String file(List<?> documents) {
    String head =
        (oneIn(4, "head") ? "# 変更は当番に連絡 (ask first)\n" : "") + (oneIn(4, "start") ? "---\n" : "");
    String text = head + documents.stream().map(this::text).collect(Collectors.joining("---\n"));
    return oneIn(5, "line ends") ? text.replace("\n", "\r\n") : text;
  }

  String text(Object document) {
    return isEmpty(document) ? document + "\n" : block(document, "");
  }

  boolean oneIn(int count, String what) {
    return Math.floorMod(hash(what), count) == 0;
  }

  private String block(Object node, String path) {
    StringBuilder text = new StringBuilder();
    if (node instanceof Map<?, ?> map) {
      map.forEach((key, value) -> text.append(key + ":" + afterKey(value, path + "/" + key)));
      return text.toString();
    }
    for (Object item : (List<?>) node) {
      text.append(
          isScalar(item) || isFlow(item, path + "/-")
              ? "-" + afterKey(item, path + "/-")
              : "-" + block(item, path + "/-").indent(2).substring(1));
    }
    return text.toString();
  }

  private String afterKey(Object value, String path) {
    int indent = oneIn(3, "indent") ? 4 : 2;
    if (value instanceof String lines && lines.contains("\n")) {
      return " |\n" + lines.indent(indent);
    }
    if (isScalar(value) || isFlow(value, path)) {
      return " "
          + flow(value, path)
          + (oneIn(7, "comment" + path) ? " # was 1.4.1, 256Mi or 2" : "")
          + "\n";
    }
    return "\n"
        + block(value, path).indent(value instanceof List && oneIn(2, "lists") ? 0 : indent);
  }

  private String flow(Object node, String path) {
    return switch (node) {
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(one -> one.getKey() + ": " + flow(one.getValue(), path + "/" + one.getKey()))
              .collect(Collectors.joining(", ", "{", "}"));
      case List<?> list ->
          list.stream().map(one -> flow(one, path)).collect(Collectors.joining(", ", "[", "]"));
      case String text when !PLAIN.matcher(text).matches() || oneIn(5, "quoted" + path) ->
          (oneIn(2, "quotes" + path) ? "'%s'" : "\"%s\"").formatted(text);
      default -> node.toString();
    };
  }

  private boolean isFlow(Object node, String path) {
    Collection<?> items = node instanceof Map<?, ?> map ? map.values() : (List<?>) node;
    return items.isEmpty()
        || (oneIn(5, "flow" + path)
            && items.stream().allMatch(one -> isScalar(one) && !one.toString().contains("\n")));
  }

  private static boolean isEmpty(Object node) {
    return node.equals(Map.of()) || node.equals(List.of());
  }

  private static boolean isScalar(Object node) {
    return !(node instanceof Map || node instanceof List);
  }

  private long hash(String what) {
    return Hashing.farmHashFingerprint64().hashUnencodedChars(seed + what).asLong();
  }
}
