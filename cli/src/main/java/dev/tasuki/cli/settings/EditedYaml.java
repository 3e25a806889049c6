package dev.tasuki.cli.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Adds to the text of a YAML file, and leaves its comments and layout as they are. Each edit is
 * read again, and refused unless it means exactly what was asked for.
 */
public record EditedYaml(String text) {
  private static final Pattern PLAIN =
      Pattern.compile("(?!(?i:true|false|null)$)[A-Za-z][-\\w./]*");

  /** The file is written in a way that this cannot edit, such as with an alias at that place. */
  static final class NotEditable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotEditable(List<String> path) {
      super(String.join(".", path));
    }
  }

  public boolean has(List<String> path) {
    JsonNode at = tree();
    for (String key : path) {
      at = at.path(key);
    }
    return !at.isMissingNode() && !at.isNull();
  }

  /** With this value at the path, unless there is one. */
  public EditedYaml putIfAbsent(List<String> path, Object value) {
    if (has(path)) {
      return this;
    }
    ObjectNode expected = tree();
    parentIn(expected, path).set(path.getLast(), Json.mapper().valueToTree(value));
    return checked(
        root().map(root -> put(root, path, value, path)).orElseGet(() -> begun(path, value)),
        expected,
        path);
  }

  /** With this item in the list at the path, unless it is there. */
  public EditedYaml add(List<String> path, Object item) {
    if (!has(path)) {
      return putIfAbsent(path, List.of(item));
    }
    Node node = root().orElseThrow();
    for (String key : path) {
      node = entry(node, key).orElseThrow(() -> new NotEditable(path)).getValueNode();
    }
    if (!(node instanceof SequenceNode list)) {
      throw new NotEditable(path);
    }
    ObjectNode expected = tree();
    ArrayNode items = parentIn(expected, path).withArrayProperty(path.getLast());
    JsonNode added = Json.mapper().valueToTree(item);
    if (items.valueStream().anyMatch(added::equals)) {
      return this;
    }
    items.add(added);
    return checked(append(list, isFlow(list) ? flow(item) : "- " + flow(item)), expected, path);
  }

  /** The first key of a file that has only comments. */
  private String begun(List<String> path, Object value) {
    return replace(
        text.length(),
        text.length(),
        (text.isEmpty() || text.endsWith("\n") ? "" : "\n")
            + flow(path.getFirst())
            + ":"
            + block(nested(path.subList(1, path.size()), value), 0)
            + "\n");
  }

  private static Object nested(List<String> path, Object value) {
    Object nested = value;
    for (String key : path.reversed()) {
      nested = Map.of(key, nested);
    }
    return nested;
  }

  private String put(Node node, List<String> rest, Object value, List<String> path) {
    if (!(node instanceof MappingNode mapping)) {
      throw new NotEditable(path);
    }
    List<String> below = rest.subList(1, rest.size());
    Object nested = nested(below, value);
    Optional<NodeTuple> entry = entry(mapping, rest.getFirst());
    if (entry.isEmpty()) {
      return append(
          mapping,
          flow(rest.getFirst())
              + ":"
              + (isFlow(mapping) ? " " + flow(nested) : block(nested, column(mapping))));
    }
    Node present = entry.get().getValueNode();
    return present.getTag().equals(Tag.NULL)
        ? replace(end(entry.get().getKeyNode()), end(present), ": " + flow(nested))
        : put(present, below, value, path);
  }

  private String append(CollectionNode<?> collection, String item) {
    Optional<Node> last = last(collection);
    if (last.isEmpty()) {
      return replace(end(collection) - 1, end(collection) - 1, item);
    }
    int end = end(last.get());
    if (isFlow(collection)) {
      return replace(end, end, ", " + item);
    }
    int lineEnd = text.charAt(end - 1) == '\n' ? end - 1 : (text + "\n").indexOf('\n', end);
    lineEnd -= text.charAt(lineEnd - 1) == '\r' ? 1 : 0;
    return replace(
        lineEnd,
        lineEnd,
        (column(collection) == 0 && collection instanceof MappingNode ? "\n\n" : "\n")
            + " ".repeat(column(collection))
            + item);
  }

  private String replace(int from, int to, String with) {
    return text.substring(0, from)
        + (text.contains("\r\n") ? with.replace("\n", "\r\n") : with)
        + text.substring(to);
  }

  /** The parser puts the end mark of a block collection after any trailing comments. */
  private int end(Node node) {
    if (node instanceof CollectionNode<?> collection && !isFlow(collection)) {
      return end(last(collection).orElseThrow());
    }
    return text.offsetByCodePoints(0, node.getEndMark().orElseThrow().getIndex());
  }

  private static Optional<Node> last(CollectionNode<?> collection) {
    if (collection.getValue().isEmpty()) {
      return Optional.empty();
    }
    Object last = collection.getValue().getLast();
    return Optional.of(last instanceof NodeTuple entry ? entry.getValueNode() : (Node) last);
  }

  private static Optional<NodeTuple> entry(Node node, String key) {
    return node instanceof MappingNode mapping
        ? mapping.getValue().stream()
            .filter(
                one -> one.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key))
            .findFirst()
        : Optional.empty();
  }

  private static boolean isFlow(CollectionNode<?> collection) {
    return collection.getFlowStyle() == FlowStyle.FLOW;
  }

  private static int column(Node node) {
    return node.getStartMark().orElseThrow().getColumn();
  }

  /** A mapping gets a line for each key. */
  private static String block(Object value, int column) {
    if (!(value instanceof Map<?, ?> map)) {
      return " " + flow(value);
    }
    return new TreeMap<>(map)
        .entrySet().stream()
            .map(
                one ->
                    "\n"
                        + " ".repeat(column + 2)
                        + flow(one.getKey())
                        + ": "
                        + flow(one.getValue()))
            .collect(Collectors.joining());
  }

  public static String flow(Object value) {
    return switch (value) {
      case Map<?, ?> map ->
          new TreeMap<>(map)
              .entrySet().stream()
                  .map(one -> flow(one.getKey()) + ": " + flow(one.getValue()))
                  .collect(Collectors.joining(", ", "{ ", " }"));
      case List<?> list ->
          list.stream().map(EditedYaml::flow).collect(Collectors.joining(", ", "[", "]"));
      case String word when PLAIN.matcher(word).matches() -> word;
      default -> Json.write(value);
    };
  }

  private static ObjectNode parentIn(ObjectNode tree, List<String> path) {
    ObjectNode at = tree;
    for (String key : path.subList(0, path.size() - 1)) {
      if (at.hasNonNull(key) && !at.get(key).isObject()) {
        throw new NotEditable(path);
      }
      at = at.withObjectProperty(key);
    }
    return at;
  }

  private static EditedYaml checked(String edited, JsonNode expected, List<String> path) {
    EditedYaml after = new EditedYaml(edited);
    try {
      if (after.tree().equals(expected)) {
        return after;
      }
    } catch (YamlEngineException e) {
      throw (NotEditable) new NotEditable(path).initCause(e);
    }
    throw new NotEditable(path);
  }

  private Optional<Node> root() {
    return new Compose(YamlSettings.forLength(text.length()).build()).composeString(text);
  }

  public ObjectNode tree() {
    JsonNode tree =
        Json.mapper()
            .valueToTree(
                new Load(YamlSettings.forLength(text.length()).build()).loadFromString(text));
    return tree instanceof ObjectNode mapping ? mapping : Json.mapper().createObjectNode();
  }
}
