package dev.tasuki.sdk.processor;

import dev.tasuki.sdk.Field;
import dev.tasuki.sdk.Json;

/** Checks and writes the input or the output of a contract. */
final class SchemaJson {
  private final String plugin;
  private final boolean input;

  SchemaJson(String plugin, boolean input) {
    this.plugin = plugin;
    this.input = input;
  }

  Json of(FieldType type) {
    return addType(new JsonFields(), type).json();
  }

  private JsonFields addType(JsonFields json, FieldType type) {
    json.put("type", type.kind().word)
        .put("of", type.item().map(this::of))
        .put("oneOf", type.constants());
    if (type.kind() == FieldType.Kind.RECORD) {
      json.put("typeName", plugin + "." + type.className())
          .putAlways("fields", type.fields().stream().map(this::field).toList());
    }
    return json;
  }

  private Json field(RecordField field) {
    FieldCheck.check(field);
    if (field.secret() && !input) {
      throw new Mistake(
          field.element(), "An output is stored and shown, so it cannot be a secret.");
    }
    JsonFields json = addType(new JsonFields().put("name", field.name()), field.type());
    if (input && field.type().kind() == FieldType.Kind.INT) {
      json.put("min", String.valueOf(Integer.MIN_VALUE))
          .put("max", String.valueOf(Integer.MAX_VALUE));
    }
    json.put("optional", field.optional())
        .put("description", field.text(Field::value))
        .put("descriptionJa", field.text(Field::ja))
        .put("example", field.text(Field::example))
        .put("min", field.text(Field::min))
        .put("max", field.text(Field::max))
        .put("pattern", field.text(Field::pattern))
        .put("oneOf", field.oneOf());
    // One record can serve as an input and as an output.
    if (input) {
      json.put("default", field.defaultValue())
          .put("target", field.target())
          .put("secret", field.secret());
    }
    return json.json();
  }
}
