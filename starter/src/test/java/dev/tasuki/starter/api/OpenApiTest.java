package dev.tasuki.starter.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.tasuki.values.json.Json;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Compares {@code openapi.yml} with the records; {@code -Dtasuki.write-docs=true} updates it. */
final class OpenApiTest {
  private static final Path FILE =
      Path.of(
          "src/main/resources",
          OpenApiRoute.class.getPackageName().replace('.', '/'),
          "openapi.yml");
  private static final String SCHEMAS = "\n  schemas:\n";

  /**
   * These have no record: Temporal's codec protocol, a kind of string, and a text in both
   * languages.
   */
  private static final List<String> WRITTEN_BY_HAND =
      List.of("ClickId", "FindingText", "TemporalPayload", "TemporalPayloads");

  private enum Color {
    RED,
    GREEN
  }

  private record Changed(int count, Optional<Instant> due, Color color, List<String> added) {}

  @Test
  void theSchemasAreThoseOfTheRecords() throws IOException {
    String text = Files.readString(FILE);
    ObjectNode schemas = (ObjectNode) parse(text).at("/components/schemas");
    schemas.remove(
        schemas
            .propertyStream()
            .map(Map.Entry::getKey)
            .filter(name -> !SchemaNames.ALL.containsValue(name) && !WRITTEN_BY_HAND.contains(name))
            .toList());
    SchemaNames.ALL.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .forEach(named ->
            schemas.set(
                named.getValue(),
                RecordSchemas.define(
                    Json.mapper().constructType(named.getKey()), schemas.path(named.getValue()))));
    String expected =
        text.substring(0, text.indexOf(SCHEMAS)) + SCHEMAS + SchemaYaml.block(schemas, "    ");
    if (Boolean.getBoolean("tasuki.write-docs")) {
      Files.writeString(FILE, expected);
    }
    assertThat(FILE)
        .as("openapi.yml differs from the records; run this test with -Dtasuki.write-docs=true")
        .hasContent(expected);
  }

  @Test
  void everyReferenceLeadsSomewhere() throws IOException {
    JsonNode api = parse(Files.readString(FILE));
    assertThat(api.findValuesAsText("$ref"))
        .isNotEmpty()
        .filteredOn(reference -> api.at(reference.substring(1)).isMissingNode())
        .isEmpty();
  }

  /** A generated client takes them by position, so a new one in between would shift the others. */
  @ParameterizedTest
  @CsvSource({
    "runbooks, words",
    "runs, state target person since until page",
    "runs/{id}/output/{log}, after",
    "incidents, all",
    "incidents/{id}/report, id PaperFormat PaperLanguage PaperZone",
    "incidents/{id}/summary, id worded PaperFormat PaperLanguage PaperZone",
    "incident-figures, from until PaperFormat PaperLanguage PaperZone",
    "failures, language",
    "temporary, page",
    "locks, page",
    "alerts, integration outcome name limit"
  })
  void newParametersFollowTheReleasedOnes(String route, String released) throws IOException {
    JsonNode path = parse(Files.readString(FILE)).path("paths").path("/api/v1/" + route);
    assertThat(path.at("/get/parameters").valueStream())
        .map(given -> given.path(given.has("$ref") ? "$ref" : "name").asText())
        .map(name -> name.substring(name.lastIndexOf('/') + 1))
        .startsWith(released.split(" ", -1));
  }

  @Test
  void everyRouteIsDescribedWithTheRecordThatItReturns() throws IOException {
    JsonNode paths = parse(Files.readString(FILE)).path("paths");
    Map<String, JsonNode> described = new TreeMap<>();
    Map<String, JsonNode> returned = new TreeMap<>();
    routes()
        .forEach((route, type) -> {
          String[] parts = route.split(" ", -1);
          JsonNode responses = paths.path(parts[1]).path(parts[0]).path("responses");
          JsonNode written = responses.findPath("application/json").path("schema");
          described.put(route, written);
          returned.put(route, RecordSchemas.use(type, written));
        });
    assertThat(described).containsKey("get /api/v1/runs/{id}").containsAllEntriesOf(returned);
  }

  @Test
  void aChangedRecordChangesItsSchemaAndKeepsTheDescriptions() {
    JsonNode before =
        parse(
            """
            type: object
            required: [count, due, removed]
            properties:
              count: { type: string, maxLength: 9, description: How many. }
              due: { type: string }
              color: { type: string, enum: [RED] }
              removed: { type: string }
            """);
    assertThat(
            SchemaYaml.block(
                RecordSchemas.define(Json.mapper().constructType(Changed.class), before), ""))
        .isEqualTo(
            """
            type: object
            required: [count]
            properties:
              count: { description: "How many.", type: integer }
              due: { type: string, format: date-time }
              color: { type: string, enum: [RED, GREEN] }
              added: { type: array, items: { type: string } }
            """);
  }

  /** What each route returns, except for those that return bytes. */
  private static Map<String, JavaType> routes() {
    Map<String, JavaType> routes = new TreeMap<>();
    for (JavaClass type : new ClassFileImporter().importPackagesOf(OpenApiRoute.class)) {
      if (type.isAnnotatedWith(Controller.class)) {
        String base = type.getAnnotationOfType(Controller.class).value();
        for (Method method : type.reflect().getDeclaredMethods()) {
          JavaType result = Json.mapper().constructType(method.getGenericReturnType());
          JavaType body = result.hasRawClass(HttpResponse.class) ? result.containedType(0) : result;
          if (!body.hasRawClass(byte[].class)) {
            route(base, method).ifPresent(route -> routes.put(route, body));
          }
        }
      }
    }
    return routes;
  }

  private static Optional<String> route(String base, Method method) {
    return Optional.ofNullable(method.getAnnotation(Get.class))
        .map(get -> "get " + base + get.value())
        .or(() ->
            Optional.ofNullable(method.getAnnotation(Post.class))
                .map(post -> "post " + base + post.value()))
        .map(route -> route.replace("//", "/").replaceFirst("/$", ""));
  }

  /** Keeps the order of the keys, which Tasuki's own mapper would sort. */
  private static JsonNode parse(String yaml) {
    return new ObjectMapper()
        .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));
  }
}
