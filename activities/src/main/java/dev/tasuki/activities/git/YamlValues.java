package dev.tasuki.activities.git;

import dev.tasuki.activities.git.edit.SourceParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Reads the scalars of a file with their places, and replaces one without touching anything else.
 */
public final class YamlValues {
  private static final int MOST = SourceParser.MOST_VALUES;
  private static final int DEEPEST = SourceParser.DEEPEST;
  static final Pattern WRITABLE =
      Pattern.compile("\\w([-\\w./:@+= ]{0,198}[-\\w./@+=])?|/[-\\w./]*");

  /** What YAML 1.1, which Kubernetes reads, takes for a number, a truth value or null. */
  private static final Pattern NO_TEXT =
      Pattern.compile(
          "(?i)[-+]?[0-9][0-9_.]*(e[-+]?[0-9]+)?|0x[0-9a-f]+|true|false|y|n|yes|no|on|off|null");

  private final String text;
  private final List<YamlValue> values = new ArrayList<>();
  private final List<Node> documents = new ArrayList<>();
  private final boolean oneCharEach;
  private int visited;

  private YamlValues(String text) {
    this.text = text;
    this.oneCharEach = text.length() == text.codePointCount(0, text.length());
  }

  /** None if it is no YAML, as a template of Helm may not be. */
  public static List<YamlValue> of(String text) {
    return List.copyOf(parse(text).values);
  }

  /** The result has no documents if the text is not YAML, or has too many values. */
  static YamlValues parse(String text) {
    YamlValues reading = new YamlValues(SourceParser.parsable(text));
    try {
      for (Node document :
          new Compose(SourceParser.settings(text)).composeAllFromString(reading.text)) {
        reading.document(document, text.startsWith("\uFEFF") ? 0 : 1);
      }
    } catch (YamlEngineException | StackOverflowError e) {
      return new YamlValues(text);
    }
    return reading.visited > MOST ? new YamlValues(text) : reading;
  }

  List<Node> documents() {
    return documents;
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

  private void document(Node root, int firstLine) {
    documents.add(root);
    String kind = scalar(root, "kind");
    Optional<Node> metadata = child(root, "metadata");
    String name = metadata.map(node -> scalar(node, "name")).orElse("");
    String namespace = metadata.map(node -> scalar(node, "namespace")).orElse("");
    boolean object =
        !kind.isEmpty()
            && !name.isEmpty()
            && !scalar(root, "apiVersion").startsWith("kustomize.config.");
    walk(
        root,
        List.of(),
        (path, scalar) -> {
          Mark start = scalar.getStartMark().orElseThrow();
          values.add(
              new YamlValue(
                  object ? kind + "/" + name : "",
                  object ? namespace : "",
                  path,
                  scalar.getValue(),
                  start.getLine() + firstLine,
                  index(start),
                  index(scalar.getEndMark().orElseThrow())));
        });
  }

  /** Aliases can make a small file stand for very many values, or for itself. */
  private void walk(Node node, List<String> path, BiConsumer<List<String>, ScalarNode> found) {
    if (++visited > MOST || path.size() > DEEPEST) {
      return;
    }
    if (node instanceof ScalarNode scalar) {
      found.accept(path, scalar);
    } else if (node instanceof MappingNode mapping) {
      for (NodeTuple entry : mapping.getValue()) {
        if (entry.getKeyNode() instanceof ScalarNode key) {
          walk(entry.getValueNode(), below(path, key.getValue()), found);
        }
      }
    } else if (node instanceof SequenceNode list) {
      for (int i = 0; i < list.getValue().size(); i++) {
        String name = scalar(list.getValue().get(i), "name");
        walk(list.getValue().get(i), below(path, name.isEmpty() ? String.valueOf(i) : name), found);
      }
    }
  }

  /** The parser counts code points. */
  int index(Mark mark) {
    return oneCharEach ? mark.getIndex() : text.offsetByCodePoints(0, mark.getIndex());
  }

  private static List<String> below(List<String> path, String key) {
    return Stream.concat(path.stream(), Stream.of(key)).toList();
  }

  static String scalar(Node node, String key) {
    return child(node, key).orElse(null) instanceof ScalarNode scalar ? scalar.getValue() : "";
  }

  static Optional<Node> child(Node node, String key) {
    return node instanceof MappingNode mapping
        ? mapping.getValue().stream()
            .filter(
                entry ->
                    entry.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key))
            .map(NodeTuple::getValueNode)
            .findFirst()
        : Optional.empty();
  }
}
