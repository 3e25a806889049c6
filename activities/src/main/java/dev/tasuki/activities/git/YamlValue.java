package dev.tasuki.activities.git;

import java.util.List;

/**
 * One scalar of a YAML or JSON file.
 *
 * @param object the kind and name of its document; empty if that is no object of Kubernetes
 * @param namespace of that object; empty if the document has none
 * @param path keys, and for the entries of a list their names or else their positions
 * @param line from 1
 * @param start the index of its first character, which may be a quote
 * @param end the index behind its last character
 */
public record YamlValue(
    String object,
    String namespace,
    List<String> path,
    String value,
    int line,
    int start,
    int end) {
  public YamlValue {
    path = List.copyOf(path);
  }

  /** Such as {@code spec.template.spec.containers.api.image}. */
  public String dotted() {
    return String.join(".", path);
  }

  /** Whether this is its address without the namespace, or without the object. */
  boolean hasShortAddress(String address) {
    return address.equals(dotted()) || address.equals(object + " " + dotted());
  }

  /** Tells it from the other values of its file, also after lines were added. */
  public String address() {
    return ((namespace.isEmpty() ? "" : namespace + "/") + object + " " + dotted()).strip();
  }
}
