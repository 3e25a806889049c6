package dev.tasuki.catalogue;

import dev.tasuki.catalogue.ContractSchema.Output;
import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Optional;

/** The output type of an action variant. */
public sealed interface VariantAnswer {
  record OfRecord(Class<?> record) implements VariantAnswer {}

  /**
   * A record whose one field {@code items} is a list of these.
   *
   * @param name of the record that holds the list
   */
  record ListOf(String name, String description, VariantAnswer each) implements VariantAnswer {}

  /** Fields that no record of ours has. */
  record OfFields(String name, List<Output> fields) implements VariantAnswer {
    public OfFields {
      fields = List.copyOf(fields);
    }
  }

  /** A JSON object that nobody has described. */
  record Anything() implements VariantAnswer {}

  default ValueType type() {
    return switch (this) {
      case OfRecord of -> SchemaReader.type(of.record());
      case ListOf list -> SchemaReader.structure(list.name(), list.outputs());
      case OfFields of -> SchemaReader.structure(of.name(), of.fields());
      case Anything any -> new ValueType.Dyn();
    };
  }

  default List<Output> outputs() {
    return switch (this) {
      case OfRecord of -> SchemaReader.outputs(of.record());
      case ListOf list ->
          List.of(
              new Output(
                  "items",
                  new ValueType.Listing(list.each().type()),
                  list.description(),
                  "[]",
                  Optional.of("5000"),
                  List.of(),
                  list.each().outputs()));
      case OfFields of -> of.fields();
      case Anything any -> List.of();
    };
  }
}
