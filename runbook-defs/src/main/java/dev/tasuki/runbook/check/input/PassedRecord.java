package dev.tasuki.runbook.check.input;

import dev.tasuki.runbook.check.expression.Assignable;
import dev.tasuki.runbook.check.expression.SecretTypes;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks whether records that AWS has returned fit a parameter of {@code aws.call}. */
final class PassedRecord {
  private final List<String> unfit = new ArrayList<>();
  private final List<String> missing = new ArrayList<>();

  PassedRecord(ValueType given, ValueType taken) {
    compare("", given, taken);
  }

  boolean fits() {
    return unfit.isEmpty() && missing.isEmpty();
  }

  /** Names the fields that do not fit. It is empty if the value is no record at all. */
  Optional<Text> hint() {
    if (!missing.isEmpty()) {
      return Optional.of(Text.of("input.record-lacks.hint", String.join(", ", missing)));
    }
    return unfit.contains("")
        ? Optional.empty()
        : Optional.of(Text.of("input.record-has-more.hint", String.join(", ", unfit)));
  }

  private void compare(String path, ValueType given, ValueType taken) {
    switch (given) {
      case ValueType.Structure record when taken instanceof ValueType.Structure wanted ->
          compareFields(path.isEmpty() ? "" : path + ".", record, wanted);
      case ValueType.Listing list when taken instanceof ValueType.Listing wanted ->
          compare(path, list.of(), wanted.of());
      case ValueType.Mapping map when taken instanceof ValueType.Mapping wanted ->
          compare(path, map.of(), wanted.of());
      case ValueType.Moment _ when taken instanceof ValueType.Text -> {}
      default -> {
        if (!Assignable.to(given, taken)) {
          unfit.add(path);
        }
      }
    }
  }

  private void compareFields(String path, ValueType.Structure given, ValueType.Structure taken) {
    for (ValueType.Field field : given.fields()) {
      typeOf(field.name(), taken)
          .ifPresentOrElse(
              type -> compare(path + field.name(), field.type(), Assignable.plain(type)),
              () -> unfit.add(path + field.name()));
    }
    // Answers hide secrets, so passing a record back without them could erase them.
    taken.fields().stream()
        .filter(field -> !(field.type() instanceof ValueType.Maybe) || SecretTypes.in(field.type()))
        .filter(field -> typeOf(field.name(), given).isEmpty())
        .forEach(field -> missing.add(path + field.name()));
  }

  private static Optional<ValueType> typeOf(String name, ValueType.Structure record) {
    return record.fields().stream()
        .filter(field -> field.name().equals(name))
        .map(ValueType.Field::type)
        .findFirst();
  }
}
