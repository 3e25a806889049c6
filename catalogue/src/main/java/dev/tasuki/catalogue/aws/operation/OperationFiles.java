package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.problem.Problems;
import dev.tasuki.yaml.MappingReader;
import dev.tasuki.yaml.SourceText;
import dev.tasuki.yaml.YamlNode.Entry;
import dev.tasuki.yaml.YamlNode.Scalar;
import dev.tasuki.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Reads the YAML files beside this class. They ship with Tasuki, so a mistake in one is a bug. */
final class OperationFiles {
  private OperationFiles() {}

  static SourceText shipped(String file) {
    try (InputStream in = OperationFiles.class.getResourceAsStream(file)) {
      if (in == null) {
        throw new IllegalStateException("the catalogue has no file " + file);
      }
      return new SourceText(file, new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * One value for each entry of a file, in its order.
   *
   * @throws IllegalStateException with every mistake and its place; a key that {@code row} does not
   *     ask for is one
   */
  static <T> List<T> rows(SourceText file, BiFunction<String, MappingReader, T> row) {
    Problems problems = new Problems();
    List<T> rows =
        YamlReader.read(file, problems)
            .flatMap(root -> MappingReader.of(root, file.file(), problems))
            .map(root -> rows(root.unread(), problems, row))
            .orElse(List.of());
    if (problems.hasErrors()) {
      throw new IllegalStateException("the catalogue is wrong: " + problems.sorted());
    }
    return rows;
  }

  static <T> List<T> rows(
      List<Entry> entries, Problems problems, BiFunction<String, MappingReader, T> row) {
    List<T> rows = new ArrayList<>();
    for (Entry entry : entries) {
      Optional<MappingReader> keys = MappingReader.of(entry.value(), entry.name(), problems);
      if (keys.isPresent()) {
        rows.add(row.apply(entry.name(), keys.get()));
        keys.get().done();
      }
    }
    return List.copyOf(rows);
  }

  static List<String> texts(MappingReader row, String key) {
    return row.texts(key).stream().map(Scalar::text).toList();
  }

  /** Constants by how the files write them, such as {@code text-map}. */
  static <E extends Enum<E>> SortedMap<String, E> words(E[] constants) {
    SortedMap<String, E> words = new TreeMap<>();
    for (E constant : constants) {
      words.put(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'), constant);
    }
    return words;
  }
}
