package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.Resources;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import dev.tasuki.values.yaml.TypedJson;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The shipped scenario files. */
public final class ScenarioFiles {
  private static final String FOLDER = "dev/tasuki/sandbox/scenarios";
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\$(ROUND|GIT_SECRET|GIT|WEB_PORT|WEB|POSTGRES_PORT|POSTGRES_SECRET)");

  private ScenarioFiles() {}

  /** In alphabetical order. */
  public static List<String> names() {
    Path classes =
        Path.of(
            URI.create(
                ScenarioFiles.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toString()));
    try (FileSystem jar = Files.isDirectory(classes) ? null : FileSystems.newFileSystem(classes);
        Stream<Path> files =
            Files.list(jar == null ? classes.resolve(FOLDER) : jar.getPath(FOLDER))) {
      return files
          .map(file -> file.getFileName().toString().replace(".yaml", ""))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** One of {@link #names}, with its placeholders left in. */
  public static FailureScenario read(String name) {
    return read(name, placeholder -> "$" + placeholder);
  }

  static FailureScenario read(String name, UnaryOperator<String> placeholders) {
    try {
      String text =
          Resources.toString(
              Resources.getResource(FOLDER + "/" + name + ".yaml"), StandardCharsets.UTF_8);
      String filled =
          PLACEHOLDER
              .matcher(text)
              .replaceAll(found -> Matcher.quoteReplacement(placeholders.apply(found.group(1))));
      return Json.mapper()
          .readerFor(FailureScenario.class)
          .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .readValue(tree(name, filled));
    } catch (IOException e) {
      throw new IllegalStateException(name + ": " + e.getMessage(), e);
    }
  }

  /** YAML as JSON, with each {@code null}, which removes something in a patch. */
  static JsonNode tree(String name, String yaml) {
    return parse(name, yaml, (node, _) -> Optional.of(tree(node)));
  }

  public static JsonNode tree(YamlNode node) {
    return switch (node) {
      case YamlNode.Nothing _ -> Json.mapper().nullNode();
      case YamlNode.Scalar scalar ->
          Json.mapper()
              .valueToTree(TypedJson.losesLetters(scalar) ? scalar.text() : scalar.value());
      case YamlNode.Listing list ->
          Json.mapper()
              .createArrayNode()
              .addAll(list.items().stream().map(ScenarioFiles::tree).toList());
      case YamlNode.Mapping map -> {
        ObjectNode object = Json.mapper().createObjectNode();
        map.entries().forEach(entry -> object.set(entry.name(), tree(entry.value())));
        yield object;
      }
    };
  }

  static RunbookTestAlert alert(JsonNode written) {
    return parse(
        "alert",
        written.toPrettyString(),
        (node, problems) ->
            MappingReader.of(node, Text.literal("alert"), problems).map(RunbookTestAlert::read));
  }

  private static <T> T parse(
      String name, String yaml, BiFunction<YamlNode, Problems, Optional<T>> reader) {
    Problems problems = new Problems();
    SourceText source = new SourceText(name, yaml);
    return YamlReader.read(source, problems)
        .flatMap(node -> reader.apply(node, problems))
        .filter(_ -> !problems.hasErrors())
        .orElseThrow(() ->
            new IllegalStateException(
                ProblemRenderer.text(problems.sorted(), new SourceTexts(List.of(source)))));
  }
}
