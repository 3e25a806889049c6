package dev.tasuki.activities.git;

import dev.tasuki.catalogue.answer.FieldPlace;
import dev.tasuki.catalogue.answer.Masks;
import java.util.List;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Finds the place of each value of a YAML or JSON text, also in a block of text that is YAML
 * itself, such as an inline patch.
 *
 * @param offset where the parsed text begins in the file
 */
record YamlPlaces(HiddenParts hidden, YamlValues parsed, int offset) {
  private static final int DEEPEST = 40;

  /** Reads a range of the file. What is not YAML is read line by line. */
  static void read(HiddenParts hidden, FieldPlace place, int start, int end, int depth) {
    YamlValues parsed = YamlValues.parse(hidden.text().substring(start, end));
    if (parsed.documents().isEmpty()) {
      LinePlaces.read(hidden, place, start, end);
    }
    YamlPlaces places = new YamlPlaces(hidden, parsed, start);
    for (Node document : parsed.documents()) {
      if (document instanceof ScalarNode) {
        LinePlaces.read(hidden, place, places.start(document), places.end(document));
      } else {
        places.walk(document, place, depth);
      }
    }
  }

  private void walk(Node node, FieldPlace place, int depth) {
    if (depth > DEEPEST) {
      hidden.hide(start(node), end(node));
    } else if (node instanceof ScalarNode scalar) {
      scalar(scalar, place, depth);
    } else if (node instanceof MappingNode mapping) {
      mapping(mapping, place, depth);
    } else if (node instanceof SequenceNode list) {
      String previous = "";
      for (Node entry : list.getValue()) {
        walk(entry, place.entry(previous, word(entry)), depth + 1);
        previous = word(entry);
      }
    }
  }

  private void mapping(MappingNode mapping, FieldPlace place, int depth) {
    String kind = YamlValues.scalar(mapping, "kind");
    boolean isObject = kind.equals("Secret") || YamlValues.child(mapping, "metadata").isPresent();
    FieldPlace object = isObject ? place.object(kind) : place;
    for (NodeTuple field : mapping.getValue()) {
      if (field.getKeyNode() instanceof ScalarNode key && !key.getValue().contains("=")) {
        FieldPlace below = object.field(key.getValue(), name -> YamlValues.scalar(mapping, name));
        walk(field.getValueNode(), below, depth + 1);
      } else {
        // The braces of a template, or an assignment with a colon, only look like a key.
        LinePlaces.read(hidden, place, start(mapping), end(mapping));
        return;
      }
    }
    commandLine(mapping);
  }

  private void scalar(ScalarNode scalar, FieldPlace place, int depth) {
    int start = start(scalar);
    int end = end(scalar);
    String source = hidden.text().substring(start, end);
    if (!source.contains("\n") || !source.matches("(?s)(?:[&!]\\S* +){0,2}[|>].*")) {
      hidden.addValue(place, scalar.getValue(), start, end);
    } else if (place.hidesAnyText()) {
      hidden.hide(start, start + source.stripTrailing().length());
    } else {
      read(hidden, place, start + source.indexOf('\n'), end, depth + 1);
    }
  }

  /** A container's {@code args} go on where its {@code command} ends. */
  private void commandLine(MappingNode container) {
    List<Node> nodes =
        Stream.of("command", "args")
            .flatMap(key -> YamlValues.child(container, key).stream())
            .flatMap(
                node ->
                    node instanceof SequenceNode list ? list.getValue().stream() : Stream.of(node))
            .toList();
    if (nodes.isEmpty()) {
      return;
    }
    List<String> words = nodes.stream().map(YamlPlaces::word).toList();
    List<String> masked = Masks.overWords(words, _ -> Masks.MARK);
    for (int i = 0; i < nodes.size(); i++) {
      if (!masked.get(i).equals(words.get(i))) {
        hidden.hide(start(nodes.get(i)), end(nodes.get(i)));
      }
    }
  }

  private static String word(Node node) {
    return node instanceof ScalarNode scalar ? scalar.getValue() : "";
  }

  private int start(Node node) {
    return offset + parsed.index(node.getStartMark().orElseThrow());
  }

  private int end(Node node) {
    return offset + parsed.index(node.getEndMark().orElseThrow());
  }
}
