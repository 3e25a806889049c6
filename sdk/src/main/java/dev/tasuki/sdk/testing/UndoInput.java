package dev.tasuki.sdk.testing;

import dev.tasuki.sdk.Field;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.internal.ActionTypes;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Fills the input of an undo by name, as the engine does. */
final class UndoInput {
  private UndoInput() {}

  static Record of(Class<?> undo, Record input, Json output) {
    Class<? extends Record> type = ActionTypes.input(undo);
    Map<String, Json> values = new HashMap<>(Json.of(input).asMap());
    values.putAll(output.asMap());
    for (RecordComponent component : type.getRecordComponents()) {
      Field field = component.getAnnotation(Field.class);
      if (field != null && component.getType() != Optional.class) {
        values.computeIfAbsent(
            component.getName(), name -> defaultOf(component.getType(), field.defaultValue()));
      }
    }
    return Json.of(values).as(type);
  }

  private static Json defaultOf(Class<?> type, String text) {
    if (type.isEnum() || Set.of(String.class, Duration.class, Instant.class).contains(type)) {
      return Json.of(text);
    }
    return text.isEmpty() ? Json.of(null) : Json.parse(text);
  }
}
