package dev.tasuki.activities.git;

import dev.tasuki.catalogue.answer.FieldPlace;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.yaml.edit.SourceNode;
import dev.tasuki.values.yaml.edit.SourceNode.Child;
import dev.tasuki.values.yaml.edit.SourceParser;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the place of each value of a YAML or JSON text, also in a block of text that is YAML
 * itself, such as an inline patch.
 *
 * @param offset where the parsed text begins in the file
 */
record YamlPlaces(HiddenParts hidden, int offset) {
  /** Reads a range of the file. What is not YAML is read line by line. */
  static void read(HiddenParts hidden, FieldPlace place, int start, int end, int depth) {
    List<SourceNode> documents =
        SourceParser.leniently(hidden.text().substring(start, end)).orElse(List.of());
    if (documents.isEmpty()) {
      LinePlaces.read(hidden, place, start, end);
    }
    YamlPlaces places = new YamlPlaces(hidden, start);
    for (SourceNode document : documents) {
      if (document.data().isValueNode()) {
        LinePlaces.read(hidden, place, places.start(document), places.end(document));
      } else {
        places.walk(document, place, depth);
      }
    }
  }

  private void walk(SourceNode node, FieldPlace place, int depth) {
    if (depth > SourceParser.DEEPEST || node.data().isMissingNode()) {
      hidden.hide(start(node), end(node));
    } else if (node.data().isValueNode()) {
      scalar(node, place, depth);
    } else if (node.data().isObject()) {
      mapping(node, place, depth);
    } else {
      String previous = "";
      for (Child item : node.children()) {
        walk(item.node(), place.entry(previous, item.node().scalar()), depth + 1);
        previous = item.node().scalar();
      }
    }
  }

  private void mapping(SourceNode mapping, FieldPlace place, int depth) {
    String kind = mapping.scalarAt("kind");
    boolean isObject = kind.equals("Secret") || mapping.data().has("metadata");
    FieldPlace object = isObject ? place.object(kind) : place;
    for (Child field : mapping.children()) {
      // The braces of a template, or an assignment with a colon, only look like a key.
      if (field.complexKey() || field.key().contains("=")) {
        LinePlaces.read(hidden, place, start(mapping), end(mapping));
        return;
      }
      walk(field.node(), object.field(field.key(), mapping::scalarAt), depth + 1);
    }
    commandLine(mapping);
  }

  private void scalar(SourceNode scalar, FieldPlace place, int depth) {
    int start = start(scalar);
    int end = end(scalar);
    String source = hidden.text().substring(start, end);
    if (!source.contains("\n") || !source.matches("(?s)(?:[&!]\\S* +){0,2}[|>].*")) {
      hidden.addValue(place, scalar.scalar(), start, end);
    } else if (place.hidesAnyText()) {
      hidden.hide(start, start + source.stripTrailing().length());
    } else {
      read(hidden, place, start + source.indexOf('\n'), end, depth + 1);
    }
  }

  /** A container's {@code args} go on where its {@code command} ends. */
  private void commandLine(SourceNode container) {
    List<SourceNode> nodes =
        Stream.of("command", "args")
            .flatMap(key -> container.entry(key).stream())
            .flatMap(one ->
                one.node().data().isArray() ? one.node().children().stream() : Stream.of(one))
            .map(Child::node)
            .toList();
    if (nodes.isEmpty()) {
      return;
    }
    List<String> words = nodes.stream().map(SourceNode::scalar).toList();
    List<String> masked = Masks.overWords(words, _ -> Masks.MARK);
    for (int i = 0; i < nodes.size(); i++) {
      if (!masked.get(i).equals(words.get(i))) {
        hidden.hide(start(nodes.get(i)), end(nodes.get(i)));
      }
    }
  }

  private int start(SourceNode node) {
    return offset + node.start();
  }

  private int end(SourceNode node) {
    return offset + node.reach();
  }
}
