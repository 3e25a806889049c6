package dev.tasuki.catalogue;

import dev.tasuki.catalogue.ContractSchema.Input;
import dev.tasuki.catalogue.ContractSchema.Output;
import dev.tasuki.type.ValueType;
import java.util.List;
import java.util.Optional;

/**
 * One field of what another system's operation takes or answers, where a record of ours for each
 * operation would only repeat that system's own documentation.
 *
 * @param parts of a record, or of the records of a list
 */
public record Part(
    String name,
    Kind kind,
    String description,
    String example,
    Optional<String> min,
    Optional<String> max,
    Optional<String> pattern,
    boolean optional,
    List<String> words,
    List<Part> parts) {
  /** What a field holds. */
  public enum Kind {
    TEXT,
    INT,
    REAL,
    BOOL,
    MOMENT,
    TEXTS,
    TEXT_MAP,
    RECORD,
    RECORDS
  }

  public Part {
    words = List.copyOf(words);
    parts = List.copyOf(parts);
  }

  private ValueType plain(String path) {
    return switch (kind) {
      case TEXT -> new ValueType.Text();
      case INT -> new ValueType.Int();
      case REAL -> new ValueType.Real();
      case BOOL -> new ValueType.Bool();
      case MOMENT -> new ValueType.Moment();
      case TEXTS -> new ValueType.Listing(new ValueType.Text());
      case TEXT_MAP -> new ValueType.Mapping(new ValueType.Text());
      case RECORD -> structure(path, parts);
      case RECORDS -> new ValueType.Listing(structure(path, parts));
    };
  }

  /** A record of these fields; records within it are named by their path. */
  static ValueType.Structure structure(String name, List<Part> parts) {
    return new ValueType.Structure(
        name,
        parts.stream()
            .map(part -> new ValueType.Field(part.name(), part.fieldType(name)))
            .toList());
  }

  private ValueType fieldType(String within) {
    ValueType plain = plain(within + "." + name);
    return optional ? new ValueType.Maybe(plain) : plain;
  }

  /** As an input, or a field of one. */
  Input input(String within) {
    String path = within + "." + name;
    return new Input(
        name,
        plain(path),
        description,
        example,
        min,
        max,
        pattern,
        Optional.empty(),
        optional,
        false,
        false,
        false,
        words,
        parts.stream().map(part -> part.input(path)).toList());
  }

  /** As a field of an answer. */
  Output output(String within) {
    String path = within + "." + name;
    return new Output(
        name,
        fieldType(within),
        description,
        example,
        max,
        !words.isEmpty() || kind != Kind.TEXT ? words : Output.listed(description, example),
        Optional.empty(),
        parts.stream().map(part -> part.output(path)).toList());
  }
}
