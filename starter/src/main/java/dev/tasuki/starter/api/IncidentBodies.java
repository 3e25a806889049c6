package dev.tasuki.starter.api;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.api.IncidentRequest;
import dev.tasuki.api.OpenIncidentRequest;
import dev.tasuki.incident.IncidentCommand;
import dev.tasuki.incident.IncidentOpening;
import dev.tasuki.incident.IncidentPhase;
import dev.tasuki.incident.rule.IncidentSeverity;
import dev.tasuki.json.Json;
import dev.tasuki.starter.api.RequestBodies.Fields;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Bodies of requests about incidents. A text, list or truth that is left out is empty or false. */
final class IncidentBodies {
  private static final String TYPE = "type";
  private static final SortedMap<String, Class<? extends Record>> COMMANDS = new TreeMap<>();

  static {
    for (JsonSubTypes.Type type : IncidentCommand.class.getAnnotation(JsonSubTypes.class).value()) {
      COMMANDS.put(type.name(), type.value().asSubclass(Record.class));
    }
  }

  private IncidentBodies() {}

  static OpenIncidentRequest open(byte[] body) {
    Fields fields = Fields.of(body, OpenIncidentRequest.class);
    Map<String, Object> opening = values(object(fields, "opening"), IncidentOpening.class);
    return new OpenIncidentRequest(Json.convert(opening, IncidentOpening.class), fields.clickId());
  }

  static IncidentRequest order(byte[] body) {
    Fields fields = Fields.of(body, IncidentRequest.class);
    ObjectNode command = object(fields, "command");
    String word = new Fields(command).required(TYPE);
    Class<? extends Record> type = COMMANDS.get(word);
    if (type == null) {
      throw Fields.wrong(TYPE, word, String.join(", ", COMMANDS.keySet()));
    }
    command.remove(TYPE);
    Map<String, Object> values = values(command, type);
    values.put(TYPE, word);
    return new IncidentRequest(Json.convert(values, IncidentCommand.class), fields.clickId());
  }

  private static ObjectNode object(Fields fields, String name) {
    JsonNode value = fields.node().path(name);
    if (value instanceof ObjectNode object) {
      return object;
    }
    throw value.isMissingNode()
        ? Fields.missing(name)
        : Fields.wrong(name, value.toString(), "an object of names and values");
  }

  private static Map<String, Object> values(ObjectNode object, Class<? extends Record> type) {
    Fields fields = Fields.of(object, type);
    Map<String, Object> values = new TreeMap<>();
    for (RecordComponent component : type.getRecordComponents()) {
      value(fields, component.getName(), component.getType())
          .ifPresent(it -> values.put(component.getName(), it));
    }
    return values;
  }

  private static Optional<?> value(Fields fields, String name, Class<?> type) {
    if (type == Optional.class) {
      return fields.text(name).map(text -> RequestBodies.moment(name, text));
    }
    if (type == Instant.class) {
      return Optional.of(RequestBodies.moment(name, fields.required(name)));
    }
    if (type == IncidentSeverity.class) {
      String word = fields.required(name);
      return Optional.of(
          IncidentSeverity.of(word)
              .orElseThrow(() -> Fields.wrong(name, word, "SEV1, SEV2, SEV3, SEV4")));
    }
    if (type == IncidentPhase.class) {
      String word = fields.required(name);
      return Optional.of(
          IncidentPhase.of(word)
              .orElseThrow(
                  () ->
                      Fields.wrong(
                          name,
                          word,
                          Stream.of(IncidentPhase.values())
                              .map(IncidentPhase::word)
                              .collect(Collectors.joining(", ")))));
    }
    if (type == List.class) {
      return Optional.of(fields.texts(name));
    }
    if (type == int.class) {
      return Optional.of(fields.number(name));
    }
    return Optional.of(
        type == boolean.class ? fields.truth(name) : fields.text(name).orElse("").strip());
  }
}
