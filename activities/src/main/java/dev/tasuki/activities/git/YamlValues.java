package dev.tasuki.activities.git;

import dev.tasuki.values.yaml.edit.SourceNode;
import dev.tasuki.values.yaml.edit.SourceNode.Child;
import dev.tasuki.values.yaml.edit.SourceParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the scalars of a file with their places, and replaces one without touching anything else.
 */
public final class YamlValues {
  static final Pattern WRITABLE =
      Pattern.compile("\\w([-\\w./:@+= ]{0,198}[-\\w./@+=])?|/[-\\w./]*");

  /** What YAML 1.1, which Kubernetes reads, takes for a number, a truth value or null. */
  private static final Pattern NO_TEXT =
      Pattern.compile(
          "(?i)[-+]?[0-9][0-9_.]*(e[-+]?[0-9]+)?|0x[0-9a-f]+|true|false|y|n|yes|no|on|off|null");

  private YamlValues() {}

  /** None if it is no YAML, as a template of Helm may not be. */
  public static List<YamlValue> of(String text) {
    List<YamlValue> values = new ArrayList<>();
    SourceParser.leniently(text).orElse(List.of()).forEach(root -> document(root, values));
    return List.copyOf(values);
  }

  /**
   * The text with another value in one place, in the same quotes; absent if that would change more
   * than this value.
   *
   * @param old one of the text's values
   */
  public static Optional<String> replace(String text, YamlValue old, String value) {
    if (!WRITABLE.matcher(value).matches()) {
      return Optional.empty();
    }
    char first = text.charAt(old.start());
    String quote =
        first == '"' || first == '\''
            ? String.valueOf(first)
            : needsQuotes(old.value(), value) ? "\"" : "";
    String edited =
        text.substring(0, old.start()) + quote + value + quote + text.substring(old.end());
    List<String> expected =
        of(text).stream()
            .map(one -> one.address() + "=" + (one.equals(old) ? value : one.value()))
            .toList();
    List<String> found = of(edited).stream().map(one -> one.address() + "=" + one.value()).toList();
    return found.equals(expected) ? Optional.of(edited) : Optional.empty();
  }

  private static boolean needsQuotes(String old, String value) {
    return NO_TEXT.matcher(value).matches() && !NO_TEXT.matcher(old).matches();
  }

  private static void document(SourceNode root, List<YamlValue> values) {
    String kind = root.scalarAt("kind");
    Optional<SourceNode> metadata = root.entry("metadata").map(Child::node);
    String name = metadata.map(node -> node.scalarAt("name")).orElse("");
    String namespace = metadata.map(node -> node.scalarAt("namespace")).orElse("");
    boolean object =
        !kind.isEmpty()
            && !name.isEmpty()
            && !root.scalarAt("apiVersion").startsWith("kustomize.config.");
    walk(
        root,
        List.of(),
        (path, scalar) ->
            values.add(
                new YamlValue(
                    object ? kind + "/" + name : "",
                    object ? namespace : "",
                    path,
                    scalar.scalar(),
                    scalar.line(),
                    scalar.start(),
                    scalar.reach())));
  }

  private static void walk(
      SourceNode node, List<String> path, BiConsumer<List<String>, SourceNode> found) {
    if (path.size() > SourceParser.DEEPEST) {
      return;
    }
    if (node.data().isValueNode()) {
      found.accept(path, node);
    }
    for (int i = 0; i < node.children().size(); i++) {
      Child child = node.children().get(i);
      if (node.data().isArray()) {
        String name = child.node().scalarAt("name");
        walk(child.node(), below(path, name.isEmpty() ? String.valueOf(i) : name), found);
      } else if (!child.complexKey()) {
        walk(child.node(), below(path, child.key()), found);
      }
    }
  }

  private static List<String> below(List<String> path, String key) {
    return Stream.concat(path.stream(), Stream.of(key)).toList();
  }
}
