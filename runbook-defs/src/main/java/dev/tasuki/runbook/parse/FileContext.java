package dev.tasuki.runbook.parse;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** What the parsers of one file share. */
public final class FileContext {
  public final Problems problems;
  public final FileKind kind;
  public final Sources sources;
  public final SortedSet<String> broken = new TreeSet<>();
  private final SortedMap<String, Place> ids = new TreeMap<>();
  private final SortedMap<String, Place> variables = new TreeMap<>();
  private final SortedMap<String, Integer> unnamed = new TreeMap<>();

  FileContext(String file, FileKind kind, Problems problems) {
    this.kind = kind;
    this.problems = problems;
    this.sources = new Sources(file);
  }

  /** The name of the next step of a kind that has no id. */
  public String nextName(String kind) {
    return kind + "-" + unnamed.merge(kind, 1, Integer::sum);
  }

  /** Takes a step's id into the file's one name space. */
  public void takeId(Scalar id) {
    NameRules.checkName(id, Text.of("subject.id.of", Text.of("word.step")), problems);
    Place first = ids.putIfAbsent(id.text(), id.place());
    if (first != null) {
      problems.error(
          RunbookError.NAME_REPEATED,
          id.place(),
          Text.of("id.taken", id.text()),
          Text.of("id.taken.hint", first.line()));
    }
  }

  /** Takes the name of a variable, which is never changed. */
  public void takeVariable(Scalar name) {
    Place first = variables.putIfAbsent(name.text(), name.place());
    if (first != null) {
      problems.error(
          RunbookError.NAME_REPEATED,
          name.place(),
          Text.of("variable.twice", name.text()),
          Text.of("variable.twice.hint", first.line()));
    }
  }

  /** Reports a key that does not go with the others. */
  public void misplaced(MappingReader reader, String key, Text why) {
    reader
        .find(key)
        .ifPresent(value -> problems.error(RunbookError.KEY_MISPLACED, reader.keyPlace(key), why));
  }

  /** Parses each item and records its source position. Invalid items are skipped. */
  public <T> List<T> each(List<YamlNode> items, Function<YamlNode, Optional<T>> read) {
    List<T> parts = new ArrayList<>();
    for (YamlNode item : items) {
      Optional<T> part = read.apply(item);
      if (part.isPresent()) {
        sources.put(part.get(), item);
        parts.add(part.get());
      }
    }
    return parts;
  }
}
