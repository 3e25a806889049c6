package dev.tasuki.activities.git.edit;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A value of a YAML or JSON file, with the range of the text that it was read from.
 *
 * @param data what it means, with aliases expanded and {@code <<} as an ordinary key
 * @param scalar the text of a scalar, without its quotes
 * @param flow whether it is a list or a map in brackets
 * @param size how many values it stands for
 */
public record SourceNode(
    JsonNode data,
    String scalar,
    List<Child> children,
    int start,
    int end,
    boolean flow,
    long size) {

  /**
   * An entry of a map or an item of a list.
   *
   * @param key empty in a list
   * @param start the index of its key or dash
   * @param valueStart where its value is written. For an alias, {@code node} stands elsewhere
   */
  public record Child(String key, SourceNode node, int start, int valueStart, int end) {}

  public SourceNode {
    children = List.copyOf(children);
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
