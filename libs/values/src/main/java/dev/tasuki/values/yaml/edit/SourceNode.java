package dev.tasuki.values.yaml.edit;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A value of a YAML or JSON file, with the range of the text that it was read from.
 *
 * @param data what it means, with aliases expanded and {@code <<} as an ordinary key; missing for
 *     an alias within its own anchor
 * @param scalar the text of a scalar, without its quotes
 * @param line the line of {@code start}, from 1
 * @param reach like {@code end}, but with the blank lines and comments that belong to a block
 * @param flow whether it is a list or a map in brackets
 * @param size how many values it stands for
 */
public record SourceNode(
    JsonNode data,
    String scalar,
    List<Child> children,
    int line,
    int start,
    int end,
    int reach,
    boolean flow,
    long size) {

  /**
   * An entry of a map or an item of a list.
   *
   * @param key empty in a list
   * @param complexKey whether the key is a map or a list, as the braces of a template are
   * @param start the index of its key or dash
   * @param valueStart where its value is written. For an alias, {@code node} stands elsewhere
   */
  public record Child(
      String key, boolean complexKey, SourceNode node, int start, int valueStart, int end) {}

  public SourceNode {
    children = List.copyOf(children);
  }

  /** A list or map that takes no text. */
  static SourceNode empty(JsonNode data, int at) {
    return new SourceNode(data, "", List.of(), 0, at, at, at, false, 1);
  }

  /** The first entry with this key, if this is a map. */
  public Optional<Child> entry(String key) {
    return children.stream().filter(child -> child.key().equals(key)).findFirst();
  }

  /** The text of the scalar at this key; empty if there is none. */
  public String scalarAt(String key) {
    return entry(key).map(child -> child.node().scalar()).orElse("");
  }

  /** Its children, with the entries that {@code <<} merges into a map in place of that key. */
  public List<Child> mergedChildren() {
    if (!data.has("<<")) {
      return children;
    }
    List<Child> all = new ArrayList<>(children);
    for (Child child : children) {
      if (child.key().equals("<<")) {
        List<Child> maps = child.node().data().isArray() ? child.node().children() : List.of(child);
        maps.forEach(map -> all.addAll(map.node().mergedChildren()));
      }
    }
    Set<String> seen = new HashSet<>(Set.of("<<"));
    all.removeIf(child -> !seen.add(child.key()));
    return all;
  }
}
