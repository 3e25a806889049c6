package dev.tasuki.activities.gitops.render.flux;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate.Content;
import dev.tasuki.values.message.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Merges the values of a HelmRelease by the same steps as Flux. The inline values come last, so a
 * {@code targetPath} overrides one only by writing into a mapping or list that they still share.
 */
final class ReleaseValues {
  private static final Pattern QUOTED = Pattern.compile("(?s)'.*'|\".*\"");
  private static final Pattern STEP = Pattern.compile("\\[(\\d{1,4})]|(?:\\\\.|[^.\\[\\\\])++");

  private ReleaseValues() {}

  static void addTo(HelmTemplate template, FluxObject release) throws NotRendered {
    ObjectNode inline = ObjectTrees.copyOf(release.spec().path("values"));
    JsonNode values = ObjectTrees.newObject();
    // Only Helm parses the value for a path, so a mark stands for it until the end.
    Map<String, JsonNode> marked = new LinkedHashMap<>();
    for (JsonNode reference : release.spec().path("valuesFrom")) {
      String path = ObjectTrees.text(reference.path("targetPath"));
      JsonNode entry = entry(release, reference);
      if (path.isEmpty()) {
        String name = reference.path("name").asText();
        values = sharing(values, KubernetesYaml.document(entry.asText(), name));
      } else if (!entry.isMissingNode()) {
        String mark = "(targetPath " + marked.size() + ")";
        marked.put(mark, reference);
        values = with(sharing(values, inline), STEP.matcher(path).results().toList(), mark);
      } else if (!reference.path("optional").asBoolean()) {
        values = sharing(values, inline);
      }
    }
    values = sharing(values, inline);
    template.values("values", Content.of(values));
    for (Map.Entry<String, JsonNode> one : marked.entrySet()) {
      if (values.toString().contains(one.getKey())) {
        set(template, one.getValue(), entry(release, one.getValue()).asText());
      }
    }
  }

  /** A missing node for a Secret, and for what is optional and absent. */
  private static JsonNode entry(FluxObject release, JsonNode reference) throws NotRendered {
    String key = ObjectTrees.text(reference.path("valuesKey"), "values.yaml");
    JsonNode entry = release.dataOf(reference).path(key);
    if (entry.isMissingNode()
        && reference.path("kind").asText().equals("ConfigMap")
        && !reference.path("optional").asBoolean()) {
      throw WhyNot.of(Text.of("render.no-key", reference.path("name").asText(), key));
    }
    return entry;
  }

  private static void set(HelmTemplate template, JsonNode reference, String text)
      throws NotRendered {
    String path = reference.path("targetPath").asText();
    if (reference.path("literal").asBoolean()) {
      template.setFile(path, Content.of(text.getBytes(UTF_8)));
    } else if (QUOTED.matcher(text).matches()) {
      template.option("--set-string=" + path + "=" + text.replaceAll("^['\"]+|['\"]+$", ""));
    } else {
      template.option("--set=" + path + "=" + text);
    }
  }

  /** Merges two mappings, and copies only the mappings that both have. */
  private static ObjectNode sharing(JsonNode base, JsonNode over) {
    ObjectNode merged = ObjectTrees.newObject();
    base.forEachEntry(merged::set);
    over.forEachEntry((key, value) ->
        merged.set(
            key,
            value.isObject() && base.path(key).isObject()
                ? sharing(base.path(key), value)
                : value));
    return merged;
  }

  /** Writes in place, except that a list which has to grow is copied, as in Go. */
  private static JsonNode with(JsonNode parent, List<MatchResult> path, String mark) {
    if (path.isEmpty()) {
      return TextNode.valueOf(mark);
    }
    List<MatchResult> rest = path.subList(1, path.size());
    if (path.getFirst().group(1) == null) {
      String key = path.getFirst().group().replaceAll("\\\\(.)", "$1");
      ObjectNode mapping = parent instanceof ObjectNode same ? same : ObjectTrees.newObject();
      return mapping.set(key, with(mapping.path(key), rest, mark));
    }
    int index = Integer.parseInt(path.getFirst().group(1));
    ArrayNode list =
        parent instanceof ArrayNode same && index < same.size()
            ? same
            : ObjectTrees.newObject().arrayNode().addAll(parent.valueStream().toList());
    while (list.size() <= index) {
      list.addNull();
    }
    list.set(index, with(list.get(index), rest, mark));
    return list;
  }
}
