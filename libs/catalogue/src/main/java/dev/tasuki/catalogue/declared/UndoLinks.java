package dev.tasuki.catalogue.declared;

import dev.tasuki.catalogue.ContractSchema.Input;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Fills the inputs of an undo, by their names, from the change that it takes back. */
public final class UndoLinks {
  private UndoLinks() {}

  /** Returns the change with an inverse that says where each input of the undo comes from. */
  public static DeclaredAction link(DeclaredAction change, DeclaredAction undo) {
    Inverse.ByAction inverse =
        Inverse.ByAction.of(
            undo.name(),
            undo.inputs().stream()
                .map(Input::name)
                .filter(name ->
                    find(change.inputs(), name).isPresent()
                        && find(change.outputs(), name).isEmpty())
                .toArray(String[]::new));
    for (Input wanted : undo.inputs()) {
      String name = wanted.name();
      Optional<Object> preset =
          find(change.inputs(), name).flatMap(input -> DeclaredValues.typedPreset(name, input));
      if (find(change.outputs(), name).isPresent()) {
        inverse = inverse.takingOutput(name, name);
      } else if (preset.isPresent()) {
        // Where the step leaves the input out, the undo gets the change's default and not its own.
        inverse = inverse.setting(name, preset.get());
      }
    }
    return change.withInverse(inverse);
  }

  /** Returns why this action cannot be the undo of the change, if it cannot. */
  public static Optional<Text> mismatch(DeclaredAction change, DeclaredAction undo) {
    if (!undo.risk().changes()) {
      return Optional.of(Text.of("declared.undo.reads", change.name(), undo.name()));
    }
    for (Input wanted : undo.inputs()) {
      Optional<Input> source =
          find(change.outputs(), wanted.name()).or(() -> find(change.inputs(), wanted.name()));
      if (!source.map(given -> fills(given, wanted)).orElse(!wanted.required())) {
        return Optional.of(
            Text.of(
                "declared.undo.unfilled",
                change.name(),
                undo.name(),
                wanted.name(),
                wanted.type().word()));
      }
    }
    return Optional.empty();
  }

  private static Optional<Input> find(List<Input> fields, String name) {
    return fields.stream().filter(field -> field.name().equals(name)).findFirst();
  }

  private static boolean fills(Input given, Input wanted) {
    return !(given.optional() && wanted.required())
        && (wanted.type() instanceof ValueType.Dyn
            || shape(given.type()).equals(shape(wanted.type())));
  }

  /** Records have the same shape if their fields do, whatever they are named. */
  private static ValueType shape(ValueType type) {
    return switch (type) {
      case ValueType.Listing list -> new ValueType.Listing(shape(list.of()));
      case ValueType.Mapping map -> new ValueType.Mapping(shape(map.of()));
      case ValueType.Maybe maybe -> new ValueType.Maybe(shape(maybe.of()));
      case ValueType.Structure structure ->
          new ValueType.Structure(
              "",
              structure.fields().stream()
                  .map(field -> new ValueType.Field(field.name(), shape(field.type())))
                  .sorted(Comparator.comparing(ValueType.Field::name))
                  .toList());
      case ValueType scalar -> scalar;
    };
  }
}
