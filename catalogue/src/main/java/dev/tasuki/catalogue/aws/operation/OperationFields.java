package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.catalogue.Part;
import dev.tasuki.type.MomentText;
import dev.tasuki.yaml.MappingReader;
import dev.tasuki.yaml.SourceText;
import dev.tasuki.yaml.YamlNode.Entry;
import dev.tasuki.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What operations take and answer. {@code services/SERVICE.yaml} is read when a runbook first names
 * the service.
 *
 * <p>Under {@code takes} and {@code answers} of an operation each field is one line, by its path:
 * {@code cluster.name: { text: Its name., example: prod-a }}. The first key is its {@link
 * Part.Kind}, with its description. It may also have {@code min}, {@code max}, {@code pattern},
 * {@code one-of} and {@code optional}. In place of the fields may stand an operation that has the
 * same ones, such as {@code rds DescribeEvents}.
 */
final class OperationFields {
  private static final SortedMap<String, Part.Kind> KINDS =
      OperationFiles.words(Part.Kind.values());
  private static final Map<String, List<Described>> BY_SERVICE = new ConcurrentHashMap<>();

  private OperationFields() {}

  record Described(String operation, Supplier<List<Part>> takes, Supplier<List<Part>> answers) {}

  static Described of(String service, String operation) {
    return BY_SERVICE
        .computeIfAbsent(
            service, _ -> read(OperationFiles.shipped("services/" + service + ".yaml")))
        .stream()
        .filter(described -> described.operation().equals(operation))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(service + ".yaml has no " + operation));
  }

  static List<Described> read(SourceText file) {
    return OperationFiles.rows(
        file,
        (operation, row) ->
            new Described(
                operation,
                fields(row, "takes", Described::takes),
                fields(row, "answers", Described::answers)));
  }

  private static Supplier<List<Part>> fields(
      MappingReader row, String key, Function<Described, Supplier<List<Part>>> ofOther) {
    if (row.find(key).orElse(null) instanceof Scalar other) {
      String[] name = other.text().split(" ", 2);
      return () -> ofOther.apply(of(name[0], name[1])).get();
    }
    Optional<MappingReader> all = row.mapping(key);
    List<Part> parts = all.map(fields -> below("", fields)).orElse(List.of());
    all.ifPresent(MappingReader::done);
    return () -> parts;
  }

  /** The fields whose path is this prefix and one more name. */
  private static List<Part> below(String prefix, MappingReader all) {
    List<Entry> own =
        all.unread().stream()
            .filter(entry -> entry.name().startsWith(prefix))
            .filter(entry -> entry.name().indexOf('.', prefix.length()) < 0)
            .toList();
    own.forEach(entry -> all.skip(entry.name()));
    return OperationFiles.rows(own, all.problems(), (path, field) -> part(path, field, all));
  }

  private static Part part(String path, MappingReader field, MappingReader all) {
    String word =
        KINDS.keySet().stream()
            .filter(key -> field.find(key).isPresent())
            .findFirst()
            .orElse("text");
    Part.Kind kind = KINDS.getOrDefault(word, Part.Kind.TEXT);
    return new Part(
        path.substring(path.lastIndexOf('.') + 1),
        kind,
        field.requireText(word).orElse(""),
        example(kind, field),
        field.text("min"),
        field.text("max").or(() -> usualMax(kind)),
        field.text("pattern"),
        field.bool("optional").orElse(false),
        OperationFiles.texts(field, "one-of"),
        kind == Part.Kind.RECORD || kind == Part.Kind.RECORDS ? below(path + ".", all) : List.of());
  }

  private static String example(Part.Kind kind, MappingReader field) {
    return switch (kind) {
      case MOMENT -> MomentText.EXAMPLE;
      case RECORD -> "{ … }";
      case RECORDS -> "[ { … } ]";
      case TEXT, INT, REAL, BOOL, TEXTS, TEXT_MAP -> field.requireText("example").orElse("");
    };
  }

  private static Optional<String> usualMax(Part.Kind kind) {
    return switch (kind) {
      case TEXT -> Optional.of("1024");
      case TEXTS, RECORDS -> Optional.of("100");
      case TEXT_MAP -> Optional.of("50");
      case INT, REAL, BOOL, MOMENT, RECORD -> Optional.empty();
    };
  }
}
