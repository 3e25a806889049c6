package dev.tasuki.activities.gitops.render.applicationset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.applicationset.SetTemplates.Filling;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The parameters that the generators list, git, matrix and merge give. */
record Generators(GitGenerator git, SetTemplates templates) {
  private static final int MOST = 5000;

  /** Notes what the generators read, and refuses those that ask anything but Git. */
  static void prepare(JsonNode generators, GitGenerator git, String set) throws NotRendered {
    for (JsonNode generator : generators) {
      String type = typeOf(generator);
      switch (type) {
        case "list" -> {}
        case "git" -> git.prepare(generator.path(type));
        case "matrix", "merge" -> prepare(generator.path(type).path("generators"), git, set);
        default -> throw WhyNot.of(Text.of("render.generator", set, type));
      }
    }
  }

  static String typeOf(JsonNode generator) {
    return generator
        .propertyStream()
        .map(Map.Entry::getKey)
        .filter(key -> !key.equals("selector"))
        .findFirst()
        .orElse("");
  }

  List<ObjectNode> parameters(JsonNode generator) throws NotRendered {
    String type = typeOf(generator);
    JsonNode settings = generator.path(type);
    List<ObjectNode> all =
        switch (type) {
          case "list" -> list(settings);
          case "git" -> withValues(git.parameters(settings), settings.path("values"));
          case "matrix" -> matrix(settings.path("generators"));
          case "merge" -> merge(settings);
          default -> throw WhyNot.of(Text.of("render.bad-setting", type));
        };
    return bounded(all).stream()
        .filter(one -> Parameters.match(one, generator.path("selector")))
        .toList();
  }

  private List<ObjectNode> list(JsonNode settings) throws NotRendered {
    JsonNode more =
        KubernetesYaml.document(ObjectTrees.text(settings.path("elementsYaml")), "elementsYaml");
    return Stream.concat(settings.path("elements").valueStream(), more.valueStream())
        .map(element -> templates.parameters(ObjectTrees.copyOf(element)))
        .toList();
  }

  private List<ObjectNode> withValues(List<ObjectNode> found, JsonNode values) throws NotRendered {
    List<ObjectNode> all = found.stream().map(templates::parameters).toList();
    if (!values.isEmpty()) {
      JsonNode template = ObjectTrees.newObject().set("values", values);
      List<JsonNode> filled = templates.fill(Filling.each(template, all));
      for (int i = 0; i < all.size(); i++) {
        all.get(i).setAll(templates.parameters(ObjectTrees.copyOf(filled.get(i))));
      }
    }
    return all;
  }

  /** The second generator may use the parameters of the first, which also take precedence. */
  private List<ObjectNode> matrix(JsonNode pair) throws NotRendered {
    List<ObjectNode> firsts = parameters(pair.path(0));
    ObjectNode second = ObjectTrees.copyOf(pair.path(1));
    // The values of a Git generator refer to its own parameters, so they are filled in last.
    JsonNode values = second.path("git").path("values");
    if (second.path("git") instanceof ObjectNode settings) {
      settings.remove("values");
    }
    List<JsonNode> seconds = templates.fill(Filling.each(second, firsts));
    List<ObjectNode> combined = new ArrayList<>();
    for (int i = 0; i < firsts.size(); i++) {
      for (ObjectNode other : parameters(seconds.get(i))) {
        bounded(combined).add(ObjectTrees.merged(other, firsts.get(i)));
      }
    }
    return withValues(combined, values);
  }

  private List<ObjectNode> merge(JsonNode settings) throws NotRendered {
    List<String> keys = ObjectTrees.texts(settings.path("mergeKeys"));
    Function<ObjectNode, List<JsonNode>> key = one -> keys.stream().map(one::path).toList();
    Map<List<JsonNode>, ObjectNode> merged = new LinkedHashMap<>();
    JsonNode generators = settings.path("generators");
    parameters(generators.path(0)).forEach(base -> merged.put(key.apply(base), base));
    for (int i = 1; i < generators.size(); i++) {
      for (ObjectNode over : parameters(generators.get(i))) {
        merged.computeIfPresent(key.apply(over), (_, base) -> ObjectTrees.merged(base, over));
      }
    }
    return List.copyOf(merged.values());
  }

  private static List<ObjectNode> bounded(List<ObjectNode> parameters) throws NotRendered {
    if (parameters.size() > MOST) {
      throw WhyNot.of(Text.of("render.too-large", "ApplicationSet"));
    }
    return parameters;
  }
}
