package dev.tasuki.starter.agent;

import static dev.tasuki.testing.ReferencePage.code;
import static dev.tasuki.testing.ReferencePage.prose;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.testing.ReferencePage;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Generates {@code mcp-tools.md} from the answer to {@code tools/list}. */
final class ToolsPageTest {
  private final ReferencePage page = new ReferencePage("mcp-tools", Locale.ENGLISH);

  @Test
  void thePageSaysWhatAgentsAreTold() throws IOException {
    JsonNode tools = listed();
    assertThat(tools).hasSameSizeAs(AgentTool.values());
    page.add("## Index");
    page.table(
        "tool|purpose|only reads",
        tools
            .valueStream()
            .map(tool ->
                List.of(
                    link(tool),
                    tool.required("title").asText(),
                    tool.at("/annotations/readOnlyHint").asBoolean() ? "yes" : "no"))
            .toList());
    Map<JsonNode, JsonNode> firstWithResult = new HashMap<>();
    for (JsonNode tool : tools) {
      page.add("## " + tool.required("name").asText());
      page.add(prose(tool.required("description").asText()));
      arguments(tool.required("inputSchema"));
      JsonNode first = firstWithResult.putIfAbsent(tool.required("outputSchema"), tool);
      if (first == null) {
        page.table(
            "field of the result|type|always present|notes",
            fields("", tool.required("outputSchema")));
      } else {
        page.add("The result has the same fields as the result of " + link(first) + ".");
      }
    }
    page.assertCurrent(getClass());
  }

  @SuppressWarnings("NullAway") // Listing the tools calls none of them, and records nothing.
  private static JsonNode listed() throws IOException {
    String request = "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"tools/list\"}";
    String answer =
        new McpEndpoint(null, null)
            .answer(new Person("api:holmes", List.of()), request)
            .orElseThrow();
    return Json.read(answer, JsonNode.class).requiredAt("/result/tools");
  }

  private void arguments(JsonNode schema) {
    List<List<String>> rows = fields("", schema);
    assertThat(rows).as("every argument has a description").noneMatch(it -> it.getLast().isEmpty());
    page.table("argument|type|required|meaning", rows);
    if (rows.isEmpty()) {
      page.add("This tool takes no arguments.");
    }
  }

  private static List<List<String>> fields(String prefix, JsonNode schema) {
    List<String> required = schema.path("required").valueStream().map(JsonNode::asText).toList();
    List<List<String>> rows = new ArrayList<>();
    schema
        .path("properties")
        .forEachEntry((name, field) -> {
          rows.add(
              List.of(
                  code(prefix + name),
                  type(field),
                  required.contains(name) ? "yes" : "no",
                  prose(field.path("description").asText())));
          rows.addAll(fields(prefix + name + ".", field));
          rows.addAll(fields(prefix + name + "[].", field.path("items")));
        });
    return rows;
  }

  private static String type(JsonNode field) {
    if (field.has("enum")) {
      return String.join(
          ", ", field.path("enum").valueStream().map(it -> code(it.asText())).toList());
    }
    String type = field.path("type").asText("any");
    if (field.has("maximum")) {
      return "%s, %s to %s".formatted(type, field.required("minimum"), field.required("maximum"));
    }
    return field.has("maxLength")
        ? "%s, up to %s characters".formatted(type, field.required("maxLength"))
        : type;
  }

  private static String link(JsonNode tool) {
    return "[`%1$s`](#%1$s)".formatted(tool.required("name").asText());
  }
}
