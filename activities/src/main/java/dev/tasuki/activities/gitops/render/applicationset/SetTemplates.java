package dev.tasuki.activities.gitops.render.applicationset;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.RenderRunner;
import dev.tasuki.activities.gitops.render.files.StagedFiles;
import dev.tasuki.activities.gitops.render.program.RenderProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills in every text and key of a tree. Helm evaluates Go templates, all of them in one run. */
record SetTemplates(boolean go, RenderRunner runner) {
  private static final Pattern TAG = Pattern.compile("(?s)\\{\\{(.*?)}}");
  private static final Pattern NORMALIZE = Pattern.compile("(?<=^|[\\s(|])normalize(?=$|[\\s)|])");

  /** Helm has the functions of Sprig as Argo CD has, but not {@code normalize}. */
  private static final String EVALUATOR =
      """
      {{- define "normalize" }}
      {{- $valid := regexReplaceAll "[^-a-z0-9.]" (lower .) "-" }}
      {{- trunc 253 $valid | trimAll "-." }}
      {{- end }}
      {{- $results := list }}
      {{- range $filling := .Files.Get "fillings.json" | fromJsonArray }}
      {{- range $filling.texts }}
      {{- $results = append $results (tpl . $filling.parameters) }}
      {{- end }}
      {{- end }}
      kind: Results
      texts: {{ toJson $results }}
      """;

  record Filling(JsonNode template, JsonNode parameters) {
    static List<Filling> each(JsonNode template, List<ObjectNode> parameters) {
      return parameters.stream().map(one -> new Filling(template, one)).toList();
    }
  }

  /** Parameters in the form that this syntax takes. */
  ObjectNode parameters(ObjectNode nested) {
    return go ? nested : Parameters.flat(nested);
  }

  List<JsonNode> fill(List<Filling> fillings) throws NotRendered {
    if (!go) {
      return fillings.stream()
          .map(one -> mapped(one.template(), text -> replaced(text, one.parameters())))
          .toList();
    }
    ArrayNode work = JsonNodeFactory.instance.arrayNode();
    List<JsonNode> numbered = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    for (Filling filling : fillings) {
      ArrayNode own =
          work.addObject().<ObjectNode>set("parameters", filling.parameters()).putArray("texts");
      UnaryOperator<String> number =
          text -> {
            own.add(forHelm(text));
            texts.add(text);
            return "{{" + (texts.size() - 1);
          };
      numbered.add(mapped(filling.template(), number));
    }
    JsonNode results = texts.isEmpty() ? MissingNode.getInstance() : evaluated(work);
    UnaryOperator<String> result =
        text -> results.path(Integer.parseInt(text.substring(2))).asText();
    return numbered.stream().map(tree -> mapped(tree, result)).toList();
  }

  private JsonNode evaluated(JsonNode work) throws NotRendered {
    StagedFiles chart = new StagedFiles();
    chart.write(
        "Chart.yaml", "{apiVersion: v2, name: ApplicationSet, version: 1.0.0}".getBytes(UTF_8));
    chart.write("templates/template.yaml", EVALUATOR.getBytes(UTF_8));
    chart.write("fillings.json", work);
    return runner.run(RenderProgram.HELM, List.of("template", "."), chart).getFirst().path("texts");
  }

  private static String forHelm(String text) {
    return TAG.matcher(text)
        .replaceAll(tag -> {
          String action = NORMALIZE.matcher(tag.group(1)).replaceAll("include \"normalize\"");
          return Matcher.quoteReplacement("{{" + action + "}}");
        });
  }

  /** A name that is no parameter stays as it is written. */
  private static String replaced(String text, JsonNode parameters) {
    return TAG.matcher(text)
        .replaceAll(tag ->
            Matcher.quoteReplacement(parameters.path(tag.group(1).strip()).asText(tag.group())));
  }

  /** A copy in which each text and key that holds a template is changed. */
  private static JsonNode mapped(JsonNode value, UnaryOperator<String> change) {
    UnaryOperator<String> text = one -> one.contains("{{") ? change.apply(one) : one;
    if (value.isObject()) {
      ObjectNode fields = ObjectTrees.newObject();
      value.forEachEntry((key, inner) -> fields.set(text.apply(key), mapped(inner, change)));
      return fields;
    }
    if (value.isArray()) {
      ArrayNode items = JsonNodeFactory.instance.arrayNode();
      value.forEach(item -> items.add(mapped(item, change)));
      return items;
    }
    return value.isTextual() ? TextNode.valueOf(text.apply(value.asText())) : value;
  }
}
