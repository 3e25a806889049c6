package dev.tasuki.starter.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes schemas as YAML, with one line for each field that has no fields of its own. */
final class SchemaYaml {
  /** What YAML 1.1, which client generators read, takes as text without quotes. */
  private static final String PLAIN = "(?!(?i:on|off|yes|no|y|n|true|false|null)$)[A-Za-z$][\\w-]*";

  private SchemaYaml() {}

  static String block(JsonNode object, String indent) {
    StringBuilder text = new StringBuilder();
    for (Map.Entry<String, JsonNode> entry : object.properties()) {
      JsonNode value = entry.getValue();
      boolean nested = entry.getKey().equals("properties") || value.findValue("properties") != null;
      text.append(indent).append(quoted(entry.getKey())).append(':');
      text.append(nested ? "\n" + block(value, indent + "  ") : " " + flow(value) + "\n");
    }
    return text.toString();
  }

  private static String flow(JsonNode value) {
    if (value.isArray()) {
      return value.valueStream().map(SchemaYaml::flow).collect(Collectors.joining(", ", "[", "]"));
    }
    if (value.isObject()) {
      return value
          .propertyStream()
          .map(entry -> quoted(entry.getKey()) + ": " + flow(entry.getValue()))
          .collect(Collectors.joining(", ", "{ ", " }"));
    }
    return value.isTextual() ? quoted(value.asText()) : value.toString();
  }

  private static String quoted(String text) {
    return text.matches(PLAIN) ? text : Json.write(text);
  }
}
