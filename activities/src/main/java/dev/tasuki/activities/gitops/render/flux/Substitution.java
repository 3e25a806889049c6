package dev.tasuki.activities.gitops.render.flux;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The step {@code postBuild} of a Kustomization. Flux replaces variables in the YAML text of each
 * object, so a result can be a number or a list, unless YAML needs quotes around its scalar.
 */
final class Substitution {
  private static final String SWITCH = "kustomize.toolkit.fluxcd.io/substitute";
  private static final Pattern NEEDS_QUOTES =
      Pattern.compile("(?s)[\\s#,\\[\\]{}&*!|>'\"%@`].*|[-?:] .*|.*(: | #|\\n|\\t).*|.*[: ]");

  private final Variables variables;
  private final boolean applies;

  Substitution(FluxObject kustomization) throws NotRendered {
    JsonNode postBuild = kustomization.spec().path("postBuild");
    Map<String, String> values = new HashMap<>();
    BiConsumer<String, JsonNode> put =
        (name, value) -> values.put(name, ObjectTrees.text(value).replace("\n", ""));
    boolean hasSecrets = false;
    for (JsonNode reference : postBuild.path("substituteFrom")) {
      hasSecrets |= reference.path("kind").asText().equals("Secret");
      kustomization.dataOf(reference).forEachEntry(put);
    }
    postBuild.path("substitute").forEachEntry(put);
    variables = new Variables(values, hasSecrets);
    applies =
        hasSecrets
            || !values.isEmpty()
            || postBuild.path("substituteStrategy").asText().equals("Always");
  }

  List<JsonNode> in(List<JsonNode> objects) throws NotRendered {
    List<JsonNode> results = new ArrayList<>();
    for (JsonNode object : objects) {
      boolean disabled =
          Stream.of("/metadata/labels", "/metadata/annotations")
              .anyMatch(entries -> object.at(entries).path(SWITCH).asText().equals("disabled"));
      String name = object.path("kind").asText() + "/" + object.at("/metadata/name").asText();
      results.add(applies && !disabled ? replaced(object, name) : object);
    }
    return List.copyOf(results);
  }

  private JsonNode replaced(JsonNode value, String object) throws NotRendered {
    if (value.isObject()) {
      ObjectNode fields = ObjectTrees.newObject();
      for (Map.Entry<String, JsonNode> field : value.properties()) {
        fields.set(scalar(field.getKey(), object).asText(), replaced(field.getValue(), object));
      }
      return fields;
    }
    if (value.isArray()) {
      ArrayNode items = JsonNodeFactory.instance.arrayNode();
      for (JsonNode item : value) {
        items.add(replaced(item, object));
      }
      return items;
    }
    return value.isTextual() ? scalar(value.asText(), object) : value;
  }

  private JsonNode scalar(String text, String object) throws NotRendered {
    String result = variables.expanded(text, object);
    if (result.equals(text) || NEEDS_QUOTES.matcher(text).matches()) {
      return TextNode.valueOf(result);
    }
    return KubernetesYaml.document("value: " + result, object).path("value");
  }
}
