package dev.tasuki.e2e.documents;

import static dev.tasuki.testing.ReferencePage.code;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.testing.ReferencePage;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Generates {@code chart-values.md}. The comment above a key of {@code values.yaml} describes it. A
 * value that only the schema has is described there.
 */
final class ChartValuesPageTest {
  private static final Path CHART = MarkdownPage.CHECKOUT.resolve("deploy/chart/tasuki");
  private static final Pattern PAGE_PATH = Pattern.compile("(docs|deploy)/[-\\w/]+\\.md");
  private static final String COLUMNS = "value|default|description";

  private final Map<String, String> comments = new HashMap<>();

  /** A key with its part of the schema and its default, either of which may be missing. */
  private record Value(String path, JsonNode schema, JsonNode initial) {
    List<Value> parts() {
      if (schema.path("items").has("properties")) {
        return new Value(path + "[]", schema.path("items"), initial.path(0)).parts();
      }
      // The keys of tasuki.yml have their own page.
      if (!schema.has("properties") || path.equals("config")) {
        return List.of();
      }
      JsonNode known = schema.path("properties");
      return Stream.concat(known.propertyStream(), initial.propertyStream())
          .map(Map.Entry::getKey)
          .distinct()
          .map(key -> new Value(below(path, key), known.path(key), initial.path(key)))
          .toList();
    }
  }

  @Test
  void thePageDescribesEveryValue() throws IOException {
    String text = Files.readString(CHART.resolve("values.yaml"));
    readComments(
        "",
        new Compose(LoadSettings.builder().build()).composeString(text).orElseThrow(),
        text.lines().toList());
    JsonNode schema =
        Json.read(Files.readString(CHART.resolve("values.schema.json")), JsonNode.class);
    List<Value> top = new Value("", schema, ShownConfiguration.yaml(text)).parts();

    ReferencePage page = new ReferencePage("chart-values", Locale.ENGLISH);
    page.add("## Top-level values");
    page.table(COLUMNS, rows(top.stream().filter(it -> it.parts().isEmpty()).toList()));
    for (Value section : top.stream().filter(it -> !it.parts().isEmpty()).toList()) {
      page.add("## " + section.path());
      page.add(description(section));
      page.table(COLUMNS, rows(section.parts()));
    }
    page.assertCurrent(getClass());
  }

  private List<List<String>> rows(List<Value> values) {
    List<List<String>> rows = new ArrayList<>();
    for (Value value : values) {
      String initial =
          value.initial().isMissingNode()
              ? "not set"
              : code(
                  value
                      .initial()
                      .toPrettyString()
                      .replaceAll("\\s+", " ")
                      .replaceAll("\"([^\"]+)\"( (?=:))?", "$1"));
      rows.add(
          List.of(code(value.path()), value.parts().isEmpty() ? initial : "", description(value)));
      rows.addAll(rows(value.parts()));
    }
    return rows;
  }

  private String description(Value value) {
    String text = comments.getOrDefault(value.path(), value.schema().path("description").asText());
    assertThat(text)
        .as("describe %s above its key in values.yaml, or else in values.schema.json", value.path())
        .isNotBlank();
    value.schema().path("enum").forEach(choice -> assertThat(text).contains(code(choice.asText())));
    return PAGE_PATH
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(link(found.group())));
  }

  private static String link(String file) {
    return "[%s](%s)".formatted(file, Path.of("docs/reference").relativize(Path.of(file)));
  }

  private void readComments(String path, Node node, List<String> lines) {
    if (node instanceof SequenceNode list) {
      list.getValue().forEach(item -> readComments(path + "[]", item, lines));
    } else if (node instanceof MappingNode map) {
      for (NodeTuple entry : map.getValue()) {
        String key = below(path, ((ScalarNode) entry.getKeyNode()).getValue());
        int line = entry.getKeyNode().getStartMark().orElseThrow().getLine();
        List<String> above =
            lines.subList(0, line).reversed().stream()
                .map(String::strip)
                .takeWhile(it -> it.startsWith("# "))
                .map(it -> it.substring(2))
                .toList();
        comments.put(key, String.join(" ", above.reversed()));
        readComments(key, entry.getValueNode(), lines);
      }
    }
  }

  private static String below(String path, String key) {
    return path.isEmpty() ? key : path + "." + key;
  }
}
