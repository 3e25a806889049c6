package dev.tasuki.sandbox.slack;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;

/** The fields of a window as HTML. */
final class FieldHtml {
  private FieldHtml() {}

  static String of(OpenView open, JsonNode input) {
    String id = input.path("block_id").asText();
    String error = open.errors().getOrDefault(id, "");
    return "<fieldset class=\"%s\" data-field=\"%s\" data-type=\"%s\"><legend>%s%s</legend>%s<p class=\"error\">%s</p><p class=\"small\">%s</p></fieldset>"
        .formatted(
            error.isEmpty() ? "" : "wrong",
            Markup.escape(id),
            at(input, "/element/type"),
            at(input, "/label/text"),
            input.path("optional").asBoolean() ? " <span class=\"optional\"></span>" : "",
            element(Markup.escape(id), input.path("element"), open.values(input)),
            Markup.escape(error),
            at(input, "/hint/text"));
  }

  private static String element(String id, JsonNode element, List<String> values) {
    String value = Markup.escape(String.join(",", values));
    return switch (element.path("type").asText()) {
      case "radio_buttons" -> boxes(id, "radio", element, values);
      case "checkboxes", "multi_static_select" -> boxes(id, "checkbox", element, values);
      case "static_select" ->
          element
              .path("options")
              .valueStream()
              .map(option ->
                  "<option value=\"%s\" %s>%s</option>"
                      .formatted(
                          at(option, "/value"),
                          values.contains(option.path("value").asText()) ? "selected" : "",
                          at(option, "/text/text")))
              .collect(Collectors.joining("", "<select><option></option>", "</select>"));
      case "external_select", "multi_external_select" ->
          "<span class=\"menu\"><input list=\"of-%s\" value=\"%s\" autocomplete=\"off\"></span><datalist id=\"of-%s\"></datalist>"
              .formatted(id, value, id);
      case "number_input" ->
          "<input type=\"number\" step=\"any\" min=\"%s\" max=\"%s\" value=\"%s\">"
              .formatted(at(element, "/min_value"), at(element, "/max_value"), value);
      case "datetimepicker" ->
          "<input type=\"datetime-local\" step=\"1\" value=\"%s\">"
              .formatted(
                  value.isEmpty()
                      ? ""
                      : Instant.ofEpochSecond(Long.parseLong(value))
                          .atZone(ZoneId.systemDefault())
                          .toLocalDateTime());
      default ->
          element.path("multiline").asBoolean()
              ? "<textarea>" + value + "</textarea>"
              : "<input value=\"" + value + "\">";
    };
  }

  private static String boxes(String id, String type, JsonNode element, List<String> values) {
    return element
        .path("options")
        .valueStream()
        .map(option ->
            "<label><input type=\"%s\" name=\"%s\" value=\"%s\" %s> %s</label>"
                .formatted(
                    type,
                    id,
                    at(option, "/value"),
                    values.contains(option.path("value").asText()) ? "checked" : "",
                    at(option, "/text/text")))
        .collect(Collectors.joining());
  }

  private static String at(JsonNode node, String pointer) {
    return Markup.escape(node.at(pointer).asText());
  }
}
