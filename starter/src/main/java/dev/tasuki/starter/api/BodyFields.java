package dev.tasuki.starter.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.starter.text.BodyLimit;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The fields of a JSON body, read with messages for the user who wrote it. */
record BodyFields(ObjectNode node) {
  private static final Text OBJECT = Text.of("request.expected.object");
  private static final Map<Class<?>, Text> EXPECTED =
      Map.of(
          Verdict.class,
          Text.of("request.expected.verdict"),
          WayOn.class,
          Text.of("request.expected.order"));

  /** The body may have only fields that the request has. */
  static BodyFields of(byte[] body, Class<? extends Record> request) {
    List<String> known = names(request);
    JsonNode root;
    try {
      root = Json.mapper().readTree(BodyLimit.check(body));
    } catch (JsonProcessingException e) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("request.not-json"));
    } catch (IOException e) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("request.not-utf8"));
    }
    if (!(root instanceof ObjectNode object)) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("request.not-object", known));
    }
    return of(object, request);
  }

  static BodyFields of(ObjectNode object, Class<? extends Record> request) {
    List<String> known = names(request);
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      if (!known.contains(field.getKey())) {
        throw new RunbookException(
            RunbookError.USAGE_WRONG,
            Text.of(
                "request.field-unknown",
                Bounded.line(field.getKey(), 60),
                String.join(", ", known)));
      }
    }
    return new BodyFields(object);
  }

  /** A value for each component. A missing text, list, number or flag is empty, 0 or false. */
  Map<String, Object> valuesOf(Class<? extends Record> request, UnaryOperator<String> clean) {
    Map<String, Object> values = new TreeMap<>();
    for (RecordComponent component : request.getRecordComponents()) {
      String name = component.getName();
      JavaType type = Json.mapper().constructType(component.getGenericType());
      values.put(
          name,
          type.hasRawClass(String.class) ? clean.apply(textOrDefault(name)) : value(name, type));
    }
    return values;
  }

  private String textOrDefault(String name) {
    return name.equals("clickId") ? clickId() : text(name).orElse("");
  }

  private Object value(String name, JavaType type) {
    Class<?> raw = type.getRawClass();
    if (raw == boolean.class || holds(type, Boolean.class)) {
      return find(name, JsonNode::isBoolean, Text.of("expected.bool"))
          .map(JsonNode::asBoolean)
          .orElse(false);
    }
    if (raw == int.class) {
      return find(name, JsonNode::isInt, Text.of("expected.whole")).map(JsonNode::asInt).orElse(0);
    }
    if (raw == Optional.class && holds(type, Integer.class)) {
      return find(name, JsonNode::isInt, Text.of("expected.whole")).map(JsonNode::asInt);
    }
    if (raw == Optional.class && holds(type, Long.class)) {
      return find(name, it -> it.isInt() || it.isLong(), Text.of("expected.whole"))
          .map(JsonNode::asLong);
    }
    if (raw == Optional.class) {
      return text(name).map(text -> holds(type, Instant.class) ? moment(name, text) : text);
    }
    if (raw == List.class) {
      return holds(type, Integer.class)
          ? items(name, JsonNode::isInt, Text.of("request.expected.numbers"))
          : items(name, JsonNode::isTextual, Text.of("request.expected.names"));
    }
    if (raw == SortedMap.class) {
      if (type.containedTypeOrUnknown(1).hasRawClass(String.class)) {
        checkTexts(name);
      }
      return find(name, JsonNode::isObject, OBJECT).map(Json::tree).orElseGet(TreeMap::new);
    }
    return raw == Instant.class ? moment(name, required(name)) : choice(name, raw);
  }

  private void checkTexts(String name) {
    for (Map.Entry<String, JsonNode> entry : node.path(name).properties()) {
      if (!entry.getValue().isTextual()) {
        throw wrong(
            name + "." + Bounded.line(entry.getKey(), 60),
            entry.getValue().toString(),
            Text.of("value.kind.text"));
      }
    }
  }

  private static boolean holds(JavaType container, Class<?> content) {
    return container.containedTypeOrUnknown(0).hasRawClass(content);
  }

  private Object choice(String name, Class<?> type) {
    String word = required(name);
    List<String> words =
        Stream.of(type.getEnumConstants()).map(one -> Json.convert(one, String.class)).toList();
    Optional<?> found =
        type == IncidentSeverity.class
            ? IncidentSeverity.of(word)
            : Optional.of(word).filter(words::contains);
    return found.orElseThrow(() ->
        wrong(name, word, EXPECTED.getOrDefault(type, Text.literal(String.join(", ", words)))));
  }

  static Instant moment(String name, String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException e) {
      throw wrong(name, text, Text.of("request.expected.moment"));
    }
  }

  ObjectNode object(String name) {
    JsonNode value = node.path(name);
    if (value instanceof ObjectNode object) {
      return object;
    }
    throw value.isMissingNode() ? missing(name) : wrong(name, value.toString(), OBJECT);
  }

  String required(String name) {
    return text(name).filter(text -> !text.isBlank()).orElseThrow(() -> missing(name));
  }

  private static RunbookException missing(String name) {
    return new RunbookException(RunbookError.USAGE_WRONG, Text.of("request.field-missing", name));
  }

  private static List<String> names(Class<? extends Record> request) {
    return Arrays.stream(request.getRecordComponents()).map(RecordComponent::getName).toList();
  }

  /** A new one where the caller sent none. */
  String clickId() {
    return text("clickId").orElseGet(() -> UUID.randomUUID().toString());
  }

  /** Empty where the field is missing or null; a value that does not fit is refused. */
  private Optional<JsonNode> find(String name, Predicate<JsonNode> fits, Text expected) {
    JsonNode value = node.path(name);
    if (value.isMissingNode() || value.isNull()) {
      return Optional.empty();
    }
    if (!fits.test(value)) {
      throw wrong(name, value.toString(), expected);
    }
    return Optional.of(value);
  }

  private List<JsonNode> items(String name, Predicate<JsonNode> fits, Text expected) {
    return find(name, list -> list.isArray() && list.valueStream().allMatch(fits), expected)
        .map(list -> list.valueStream().toList())
        .orElse(List.of());
  }

  private Optional<String> text(String name) {
    return find(name, JsonNode::isTextual, Text.of("value.kind.text")).map(JsonNode::asText);
  }

  static RunbookException wrong(String name, String value, Text expected) {
    return new RunbookException(
        RunbookError.USAGE_WRONG,
        Text.of("request.field-wrong", name, Bounded.line(value, 60), expected));
  }
}
