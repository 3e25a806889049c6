package dev.tasuki.values.yaml;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A piece of a YAML file that knows where it stands. */
public sealed interface YamlNode {
  Place place();

  /** What it is, for messages, such as {@code a list}. */
  Text kind();

  /**
   * A single value.
   *
   * @param text after quotes, escapes and folding are taken away
   * @param value what {@code text} means: {@code String}, a number of {@link
   *     dev.tasuki.values.json.ExactNumbers} or {@code Boolean}; always the text itself where it is
   *     quoted or a block
   * @param layout where each character of {@code text} stands
   */
  record Scalar(Place place, String text, Style style, Object value, ScalarLayout layout)
      implements YamlNode {
    @Override
    public Text kind() {
      return switch (value) {
        case Number number -> Text.of("yaml.kind.number", number);
        case Boolean bool -> Text.of("yaml.kind.value", bool);
        default -> Text.of("yaml.kind.text");
      };
    }

    /** Where a part of {@code text} stands; {@code from} in {@code char}s of it. */
    public Place placeOf(int from, int length) {
      return layout.place(place, text, from, length);
    }

    /** Another text and value in its place; what has not changed still stands where it stood. */
    public Scalar rewritten(String otherText, Object otherValue) {
      return new Scalar(place, otherText, style, otherValue, layout.writtenAs(text));
    }
  }

  /** How a scalar is written. */
  enum Style {
    PLAIN,
    QUOTED,
    BLOCK
  }

  /** Nothing, or {@code null}. */
  record Nothing(Place place) implements YamlNode {
    @Override
    public Text kind() {
      return Text.of("yaml.kind.nothing");
    }
  }

  record Listing(Place place, List<YamlNode> items) implements YamlNode {
    public Listing {
      items = List.copyOf(items);
    }

    @Override
    public Text kind() {
      return Text.of("yaml.kind.list");
    }
  }

  /** Entries in the order of the file; of a repeated key only the first. */
  record Mapping(Place place, List<Entry> entries) implements YamlNode {
    public Mapping {
      entries = List.copyOf(entries);
    }

    @Override
    public Text kind() {
      return Text.of("yaml.kind.mapping");
    }

    public Optional<Entry> entry(String key) {
      for (Entry entry : entries) {
        if (entry.name().equals(key)) {
          return Optional.of(entry);
        }
      }
      return Optional.empty();
    }
  }

  record Entry(Scalar key, YamlNode value) {
    public String name() {
      return key.text();
    }
  }

  /** A copy of a node whose problems are all reported at the position of {@code at}. */
  static YamlNode movedTo(YamlNode node, Scalar at) {
    return switch (node) {
      case Scalar it ->
          new Scalar(
              at.place(), it.text(), it.style(), it.value(), at.layout().writtenAs(at.text()));
      case Nothing _ -> new Nothing(at.place());
      case Listing list ->
          new Listing(at.place(), list.items().stream().map(item -> movedTo(item, at)).toList());
      case Mapping map ->
          new Mapping(
              at.place(),
              map.entries().stream()
                  .map(it -> new Entry((Scalar) movedTo(it.key(), at), movedTo(it.value(), at)))
                  .toList());
    };
  }

  /**
   * Converts a node to JSON: strings, numbers, booleans, lists and sorted maps. Null values are
   * dropped from maps and lists.
   */
  static Object toJson(YamlNode node) {
    return switch (node) {
      case Scalar scalar -> scalar.value();
      case Nothing nothing -> "";
      case Listing list -> {
        List<Object> items = new ArrayList<>();
        for (YamlNode item : list.items()) {
          if (!(item instanceof Nothing)) {
            items.add(toJson(item));
          }
        }
        yield Collections.unmodifiableList(items);
      }
      case Mapping map -> {
        SortedMap<String, Object> entries = new TreeMap<>();
        for (Entry entry : map.entries()) {
          if (!(entry.value() instanceof Nothing)) {
            entries.put(entry.name(), toJson(entry.value()));
          }
        }
        yield Collections.unmodifiableSortedMap(entries);
      }
    };
  }
}
