package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.catalogue.git.FileEdit;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.edit.SourceNode;
import dev.tasuki.values.yaml.edit.SourceParser;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** An object in a file of the repository, which may be a template. */
record Manifest(String file, HiddenSyntax source, SourceNode node) {
  private static final Pattern ENDS_BLOCK = Pattern.compile("\\s*\\{\\{-?\\s*end\\s*-?}}\\s*");

  /** None if the file cannot be read as YAML. */
  static List<Manifest> allIn(String file, String text) {
    HiddenSyntax source = HiddenSyntax.ofTemplate(text);
    return SourceParser.documents(source.text()).orElse(List.of()).stream()
        .map(document -> new Manifest(file, source, document))
        .toList();
  }

  /** Throws unless the file has exactly one such object. */
  static Manifest of(Exclusion exclusion, String text) {
    List<Manifest> named =
        allIn(exclusion.file(), text).stream()
            .filter(manifest -> manifest.address().equals(exclusion.object()))
            .toList();
    if (named.size() != 1) {
      throw Updaters.noLongerApplies(exclusion);
    }
    return named.getFirst();
  }

  /** With the entries that {@code <<} merges. */
  JsonNode data() {
    return merged(node);
  }

  String kind() {
    return node.data().path("kind").asText();
  }

  boolean is(String group, String kind) {
    return kind().equals(kind) && node.data().path("apiVersion").asText().startsWith(group + "/");
  }

  /** As {@link Exclusion#object} has it, with a star for what a template fills in. */
  String address() {
    String namespace = metadata("namespace");
    return (namespace.isEmpty() ? "" : namespace + "/") + kind() + "/" + metadata("name");
  }

  /** A manifest often leaves its namespace to a kustomization. */
  boolean mayBe(String namespace, String name) {
    return UpdaterPatterns.glob(metadata("name"), name)
        && (metadata("namespace").isEmpty()
            || namespace.isEmpty()
            || UpdaterPatterns.glob(metadata("namespace"), namespace));
  }

  boolean hasFixedName() {
    return !metadata("name").contains("*");
  }

  /** Whether the live object has every fixed value of its {@code spec}. */
  boolean agreesWith(JsonNode live) {
    return isPartOf(data().path("spec"), live.path("spec"));
  }

  /**
   * The text of the file after edits within a top-level field of this object. Throws if a template
   * adds lines to that field, since they may override the edit.
   */
  String edited(Exclusion exclusion, String section, List<FileEdit> edits) {
    String text = source.text();
    int nextDocument = text.indexOf("\n---", node.end());
    int end = nextDocument < 0 ? text.length() : nextDocument + 1;
    for (SourceNode.Child child : node.children()) {
      int next =
          node.children().stream()
              .mapToInt(SourceNode.Child::start)
              .filter(start -> start > child.start())
              .findFirst()
              .orElse(end);
      if (child.key().equals(section)
          && !source.linesBetween(child.start(), next).stream()
              .allMatch(line -> next == end && ENDS_BLOCK.matcher(line).matches())) {
        throw Updaters.noLongerApplies(exclusion);
      }
    }
    return source
        .edited(text.lastIndexOf('\n', node.start()) + 1, end, edits)
        .orElseThrow(() -> Updaters.noLongerApplies(exclusion));
  }

  static boolean isTemplated(JsonNode value) {
    return value.toString().contains(HiddenSyntax.VALUE);
  }

  private String metadata(String key) {
    return node.data().path("metadata").path(key).asText().replace(HiddenSyntax.VALUE, "*");
  }

  private static JsonNode merged(SourceNode node) {
    if (node.data().isObject()) {
      ObjectNode map = Json.mapper().createObjectNode();
      node.mergedChildren().forEach(child -> map.set(child.key(), merged(child.node())));
      return map;
    }
    if (node.data().isArray()) {
      ArrayNode list = Json.mapper().createArrayNode();
      node.children().forEach(child -> list.add(merged(child.node())));
      return list;
    }
    // The tag 1.10 is not the number 1.1.
    return node.data().isNumber() ? TextNode.valueOf(node.scalar()) : node.data();
  }

  private static boolean isPartOf(JsonNode written, JsonNode live) {
    if (written.isObject()) {
      return written.propertyStream().allMatch(e -> isPartOf(e.getValue(), live.path(e.getKey())));
    }
    if (written.isArray()) {
      return IntStream.range(0, written.size())
          .allMatch(at -> isPartOf(written.get(at), live.path(at)));
    }
    // A controller leaves out what is false or empty, and writes the duration 1m as 1m0s.
    return !live.isValueNode()
        || isTemplated(written)
        || live.asText().matches(Pattern.quote(written.asText()) + "(?:0m)?(?:0s)?");
  }
}
