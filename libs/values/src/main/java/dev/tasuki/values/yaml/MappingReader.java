package dev.tasuki.values.yaml;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Nothing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reads a YAML mapping key by key; {@link #done} reports the keys that were never requested as
 * unknown. A missing required value, or one of the wrong type, is reported as a problem and
 * returned as empty. Not thread-safe.
 */
public final class MappingReader {
  private final Mapping mapping;
  private final Text what;
  private final Problems problems;
  private final SortedSet<String> known = new TreeSet<>();

  private MappingReader(Mapping mapping, Text what, Problems problems) {
    this.mapping = mapping;
    this.what = what;
    this.problems = problems;
  }

  /**
   * A reader of this node; with a problem, and empty, if it is no mapping.
   *
   * @param what the mapping is, for messages, such as {@code "the cluster prod-a"}
   */
  public static Optional<MappingReader> of(YamlNode node, Text what, Problems problems) {
    if (node instanceof Mapping mapping) {
      return Optional.of(new MappingReader(mapping, what, problems));
    }
    problems.add(wrongKind(what, node, Text.of("expected.mapping")));
    return Optional.empty();
  }

  public Place place() {
    return mapping.place();
  }

  public Problems problems() {
    return problems;
  }

  /** The value of a key that may be left out; {@code null} counts as left out. */
  public Optional<YamlNode> find(String key) {
    known.add(key);
    return mapping.entry(key).map(Entry::value).filter(value -> !(value instanceof Nothing));
  }

  /** Where the key stands; the mapping itself if it is left out. */
  public Place keyPlace(String key) {
    return mapping.entry(key).map(entry -> entry.key().place()).orElse(mapping.place());
  }

  /** The value of a key that must be there. */
  public Optional<YamlNode> require(String key) {
    return require(key, Optional.empty());
  }

  /** The same, with a hint for whoever has left it out. */
  public Optional<YamlNode> require(String key, Optional<Text> hint) {
    Optional<YamlNode> value = find(key);
    if (value.isEmpty()) {
      boolean written = mapping.entry(key).isPresent();
      Problem missing =
          Problem.error(
              RunbookError.KEY_MISSING,
              keyPlace(key),
              written
                  ? Text.of("key.empty", Text.of("subject.quoted", key), what)
                  : Text.of("key.missing", what, key));
      problems.add(hint.map(missing::withHint).orElse(missing));
    }
    return value;
  }

  /** Text, or a number or boolean as it is written. */
  public Optional<Scalar> scalar(String key) {
    return find(key).flatMap(value -> scalar(key, value));
  }

  public Optional<Scalar> requireScalar(String key) {
    return require(key).flatMap(value -> scalar(key, value));
  }

  public Optional<String> text(String key) {
    return scalar(key).map(Scalar::text);
  }

  public Optional<String> requireText(String key) {
    return requireScalar(key).map(Scalar::text);
  }

  private Optional<Scalar> scalar(String key, YamlNode value) {
    if (value instanceof Scalar scalar) {
      return Optional.of(scalar);
    }
    Problem problem = wrongKind(Text.of("subject.quoted", key), value, Text.of("yaml.kind.text"));
    problems.add(
        value instanceof Mapping
            ? problem.withHint(Text.of("template.at-beginning.hint"))
            : problem);
    return Optional.empty();
  }

  public Optional<Boolean> bool(String key) {
    return find(key)
        .flatMap(value -> {
          if (value instanceof Scalar scalar && scalar.value() instanceof Boolean bool) {
            return Optional.of(bool);
          }
          problems.add(wrongKind(Text.of("subject.quoted", key), value, Text.of("expected.bool")));
          return Optional.empty();
        });
  }

  /** A whole number from {@code min} to {@code max}. */
  public Optional<Long> whole(String key, long min, long max) {
    return find(key)
        .flatMap(value -> {
          if (!(value instanceof Scalar scalar) || !(scalar.value() instanceof Long number)) {
            problems.add(
                wrongKind(Text.of("subject.quoted", key), value, Text.of("expected.whole")));
            return Optional.empty();
          }
          if (number < min || number > max) {
            problems.add(
                Problem.error(
                    RunbookError.VALUE_OUT_OF_BOUNDS,
                    value.place(),
                    Text.of("value.out-of-bounds", key, number, min, max)));
            return Optional.empty();
          }
          return Optional.of(number);
        });
  }

  /** A duration such as {@code 90s} or {@code 1h30m}, positive. */
  public Optional<Duration> duration(String key) {
    return scalar(key)
        .flatMap(scalar -> {
          Optional<Duration> duration = DurationText.parse(scalar.text());
          if (duration.isEmpty() || duration.get().isNegative()) {
            problems.add(
                Problem.error(
                    RunbookError.VALUE_WRONG_KIND,
                    scalar.place(),
                    DurationText.complaint(key, scalar.text())));
            return Optional.empty();
          }
          return duration;
        });
  }

  /** One of a few words; the nearest one is proposed for any other. */
  public <E> Optional<E> word(String key, SortedMap<String, E> words) {
    return scalar(key)
        .flatMap(scalar -> {
          Optional<E> meaning = Optional.ofNullable(words.get(scalar.text()));
          if (meaning.isEmpty()) {
            problems.add(unknownWord(key, scalar, words));
          }
          return meaning;
        });
  }

  private static <E> Problem unknownWord(String key, Scalar scalar, SortedMap<String, E> words) {
    Problem problem =
        Problem.error(
            RunbookError.VALUE_OUT_OF_BOUNDS,
            scalar.place(),
            Text.of("value.not-one-of", key, scalar.text(), String.join(", ", words.keySet())));
    return NearestName.of(scalar.text(), words.keySet())
        .map(name -> problem.withHint(Text.of("name.nearest", name)))
        .orElse(problem);
  }

  /** The items of a list; none if it is left out. */
  public List<YamlNode> list(String key) {
    return find(key)
        .map(value -> {
          if (value instanceof Listing list) {
            return list.items();
          }
          problems.add(wrongKind(Text.of("subject.quoted", key), value, Text.of("yaml.kind.list")));
          return List.<YamlNode>of();
        })
        .orElse(List.of());
  }

  /** The texts of a list; other items are problems. */
  public List<Scalar> texts(String key) {
    List<Scalar> texts = new ArrayList<>();
    for (YamlNode item : list(key)) {
      if (item instanceof Scalar scalar) {
        texts.add(scalar);
      } else {
        problems.add(
            wrongKind(
                Text.of("subject.an.item", Text.of("subject.quoted", key)),
                item,
                Text.of("yaml.kind.text")));
      }
    }
    return List.copyOf(texts);
  }

  /** The entries of a mapping, in the order of the file; none if it is left out. */
  public List<Entry> entries(String key) {
    return find(key)
        .map(value -> {
          if (value instanceof Mapping map) {
            return map.entries();
          }
          problems.add(wrongKind(Text.of("subject.quoted", key), value, Text.of("expected.names")));
          return List.<Entry>of();
        })
        .orElse(List.of());
  }

  /** A reader of the mapping under this key; empty if it is left out or something else. */
  public Optional<MappingReader> mapping(String key) {
    return find(key).flatMap(value -> of(value, Text.of("subject.quoted", key), problems));
  }

  /** Entries whose key has not been asked for yet, without making them known. */
  public List<Entry> unread() {
    return mapping.entries().stream().filter(entry -> !known.contains(entry.name())).toList();
  }

  /** The key itself, if it is written. */
  public Optional<Scalar> key(String key) {
    return mapping.entry(key).map(Entry::key);
  }

  /** Whether the key is written, and has no value. */
  public boolean isBlank(String key) {
    return mapping.entry(key).filter(entry -> entry.value() instanceof Nothing).isPresent();
  }

  /** The keys that were asked for, are written, and have no value. */
  public List<String> blankKeys() {
    return known.stream().filter(this::isBlank).toList();
  }

  /** Makes a key known without reading it. */
  public void skip(String key) {
    known.add(key);
  }

  /** Reports every key that was not asked for, with the nearest one that was. */
  public void done() {
    for (Entry entry : unread()) {
      Problem problem =
          Problem.error(
              RunbookError.KEY_UNKNOWN,
              entry.key().place(),
              Text.of("key.unknown", what, entry.name()));
      problems.add(
          NearestName.hint(entry.name(), known, Text.of("known.keys"))
              .map(problem::withHint)
              .orElse(problem));
    }
  }

  /** A problem for a value of another kind than expected. */
  public static Problem wrongKind(Text what, YamlNode found, Text expected) {
    return Problem.error(
        RunbookError.VALUE_WRONG_KIND,
        found.place(),
        Text.of("value.wrong-kind", what, found.kind(), expected));
  }
}
