package dev.tasuki.starter.api;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.json.LeavesOutEmpty;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives JSON schemas from what Jackson writes for a type: fields, types, formats and enum values.
 *
 * <p>Each method takes the schema as it is written now, and keeps what a record cannot say:
 * descriptions, limits, defaults, and which fields are required. A field that is written as a
 * free-form object, or as a string without its values, stays so, because a more exact schema would
 * change its type in generated clients.
 */
final class RecordSchemas {
  static final String REFERENCE = "#/components/schemas/";

  /** Only runs send it; the incident refuses it from a user. */
  private static final Class<?> INTERNAL = IncidentCommand.Found.class;

  private static final Map<Class<?>, String> SCALARS =
      Map.of(
          String.class, "string",
          Instant.class, "string",
          Duration.class, "string",
          boolean.class, "boolean",
          Boolean.class, "boolean",
          int.class, "integer",
          Integer.class, "integer",
          long.class, "integer",
          Long.class, "integer",
          double.class, "number");
  private static final Map<Class<?>, String> FORMATS =
      Map.of(Instant.class, "date-time", Duration.class, "duration");

  private RecordSchemas() {}

  /** The schema where the type is used: a reference if the type has a name. */
  static ObjectNode use(JavaType type, JsonNode written) {
    if (type.hasRawClass(Optional.class)) {
      return use(type.getContentType(), written);
    }
    String name = SchemaNames.ALL.get(type.getRawClass());
    return name == null ? define(type, written) : described(written).put("$ref", REFERENCE + name);
  }

  static ObjectNode define(JavaType type, JsonNode written) {
    Class<?> raw = type.getRawClass();
    if (raw == Text.class || raw == Object.class) {
      return described(written);
    }
    if (SCALARS.containsKey(raw)) {
      return scalar(raw, written);
    }
    if (type.isEnumType()) {
      ObjectNode schema = scalar(String.class, written);
      boolean open = schema.equals(written) && !written.has("enum");
      return open ? schema : schema.set("enum", Json.mapper().valueToTree(raw.getEnumConstants()));
    }
    if (type.isCollectionLikeType()) {
      return typed("array", written)
          .set("items", use(type.getContentType(), written.path("items")));
    }
    ObjectNode schema = typed("object", written);
    if (type.isMapLikeType()) {
      ObjectNode values = use(type.getContentType(), written.path("additionalProperties"));
      schema.remove(List.of("properties", "required"));
      return values.isEmpty()
          ? schema.put("additionalProperties", true)
          : schema.set("additionalProperties", values);
    }
    if (schema.equals(written) && !written.has("properties")) {
      return schema;
    }
    return raw.isAnnotationPresent(JsonSubTypes.class)
        ? variants(raw, schema)
        : record(type, schema);
  }

  private static ObjectNode scalar(Class<?> type, JsonNode written) {
    ObjectNode schema = typed(SCALARS.getOrDefault(type, ""), written);
    boolean wide = type == long.class || type == Long.class;
    if (FORMATS.containsKey(type)) {
      schema.put("format", FORMATS.get(type));
    } else if (wide && !schema.equals(written)) {
      schema.put("format", "int64");
    } else if (!wide) {
      schema.remove("format");
    }
    return schema;
  }

  private static ObjectNode record(JavaType type, ObjectNode schema) {
    if (!type.isRecordType() || describe(type).findJsonValueAccessor() != null) {
      throw new IllegalArgumentException("RecordSchemas does not know the JSON form of " + type);
    }
    ObjectNode fields = Json.mapper().createObjectNode();
    List<String> always = new ArrayList<>();
    for (BeanPropertyDefinition field : fieldsOf(type)) {
      WithEnglish english = field.getAccessor().getAnnotation(WithEnglish.class);
      if (english != null) {
        fields.set(
            english.value(), english(field, schema.path("properties").path(english.value())));
      }
      fields.set(field.getName(), field(field, schema));
      if (isAlwaysWritten(field, type)) {
        always.add(english == null ? field.getName() : english.value());
      }
    }
    if (schema.get("required") instanceof ArrayNode required) {
      required.removeIf(name -> !always.contains(name.asText()));
    }
    return withFields(schema, fields);
  }

  /** One flat object. The description of a field lists the variants that have it. */
  private static ObjectNode variants(Class<?> type, ObjectNode schema) {
    ObjectNode fields = Json.mapper().createObjectNode();
    ArrayNode names =
        fields
            .putObject(type.getAnnotation(JsonTypeInfo.class).property())
            .put("type", "string")
            .putArray("enum");
    Map<String, String> users = new LinkedHashMap<>();
    for (JsonSubTypes.Type variant : type.getAnnotation(JsonSubTypes.class).value()) {
      if (variant.value() != INTERNAL) {
        names.add(variant.name());
        for (BeanPropertyDefinition field :
            fieldsOf(Json.mapper().constructType(variant.value()))) {
          String description = users.merge(field.getName(), variant.name(), (a, b) -> a + ", " + b);
          fields.set(field.getName(), field(field, schema).put("description", description));
        }
      }
    }
    return withFields(schema, fields);
  }

  private static ObjectNode field(BeanPropertyDefinition field, ObjectNode owner) {
    JsonNode written = owner.path("properties").path(field.getName());
    if (field.getAccessor().hasAnnotation(BothLanguages.class)) {
      ObjectNode schema = use(field.getPrimaryType(), written);
      schema.findParent("$ref").put("$ref", REFERENCE + "FindingText");
      return schema;
    }
    boolean clickId = written.path("$ref").asText().equals(REFERENCE + "ClickId");
    return clickId && field.getRawPrimaryType() == String.class
        ? written.deepCopy()
        : use(field.getPrimaryType(), written);
  }

  /** The field that has the English of a text, or of a list of them. */
  private static ObjectNode english(BeanPropertyDefinition text, JsonNode written) {
    TypeFactory types = Json.mapper().getTypeFactory();
    return use(
        text.getRawPrimaryType() == List.class
            ? types.constructCollectionType(List.class, String.class)
            : types.constructType(String.class),
        written);
  }

  /** Written fields keep their order, and new ones come last. */
  private static ObjectNode withFields(ObjectNode schema, ObjectNode fields) {
    ObjectNode properties = schema.withObjectProperty("properties");
    properties.retain(fields.propertyStream().map(Map.Entry::getKey).toList());
    properties.setAll(fields);
    return schema;
  }

  private static boolean isAlwaysWritten(BeanPropertyDefinition field, JavaType owner) {
    boolean mayBeEmpty = field.getPrimaryType().isContainerType();
    return field.getRawPrimaryType() != Optional.class
        && field.findInclusion().getValueInclusion() == Include.USE_DEFAULTS
        && !(mayBeEmpty && owner.getRawClass().isAnnotationPresent(LeavesOutEmpty.class));
  }

  private static List<BeanPropertyDefinition> fieldsOf(JavaType type) {
    return describe(type).findProperties().stream()
        .filter(BeanPropertyDefinition::couldSerialize)
        .flatMap(field ->
            field.getAccessor().hasAnnotation(JsonUnwrapped.class)
                ? fieldsOf(field.getPrimaryType()).stream()
                : Stream.of(field))
        .toList();
  }

  private static BeanDescription describe(JavaType type) {
    return Json.mapper().getSerializationConfig().introspect(type);
  }

  /** All that is written if the type is the same, and otherwise only the description. */
  private static ObjectNode typed(String type, JsonNode written) {
    return written.path("type").asText().equals(type)
        ? written.deepCopy()
        : described(written).put("type", type);
  }

  private static ObjectNode described(JsonNode written) {
    ObjectNode schema = Json.mapper().createObjectNode();
    return written.has("description")
        ? schema.set("description", written.get("description"))
        : schema;
  }
}
