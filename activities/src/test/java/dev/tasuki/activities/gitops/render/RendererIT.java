package dev.tasuki.activities.gitops.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.program.RenderPrograms;
import dev.tasuki.testing.RenderTools;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Renders the cases of the tables with the real programs. A case says why it is {@code refused}, or
 * lists all its {@code objects} with some of their fields. It may name paths that are among its
 * {@code inputs}, and {@code unrelated} ones.
 */
class RendererIT {
  private final Renderer renderer = new Renderer(RenderPrograms.find(RenderTools.fetch()));

  @TestFactory
  Stream<DynamicTest> rendersAsArgoCdDoes() throws Exception {
    return cases("argocd-directory", "argocd-helm", "argocd-kustomize", "applicationset");
  }

  @TestFactory
  Stream<DynamicTest> rendersAsFluxDoes() throws Exception {
    return cases("flux-kustomization", "flux-release");
  }

  @Test
  void aRenderingIsRepeatedOnlyOnRequestOrIfAnInputChanges() throws Exception {
    ObjectNode table = ObjectTrees.newObject();
    table
        .putObject("deployer")
        .put("kind", "Application")
        .putObject("spec")
        .putObject("source")
        .put("repoURL", Layout.URL)
        .put("path", "chart")
        .putObject("helm")
        .put("releaseName", "api")
        .putArray("parameters")
        .addObject()
        .put("name", "commit")
        .put("value", "$ARGOCD_APP_REVISION");
    ObjectNode files = table.putObject("files");
    files.put("chart/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}");
    files.put("chart/templates/a.yaml", "kind: Secret\ndata: a{{ randAlphaNum 20 }}");
    Layout layout = new Layout(table);
    List<JsonNode> first = layout.recipe(renderer).render();

    files.put("README.md", "This is no input.");
    assertThat(layout.recipe(renderer).render()).isEqualTo(first);
    assertThat(layout.recipe(renderer).renderAgain()).isNotEqualTo(first);

    files.put("chart/values.yaml", "{}");
    assertThat(layout.recipe(renderer).render()).isNotEqualTo(first);
  }

  private Stream<DynamicTest> cases(String... tables) throws Exception {
    List<DynamicTest> tests = new ArrayList<>();
    for (String table : tables) {
      for (Map.Entry<String, JsonNode> one : table(table).properties()) {
        tests.add(DynamicTest.dynamicTest(one.getKey(), () -> check(one.getKey(), one.getValue())));
      }
    }
    return tests.stream();
  }

  private static JsonNode table(String name) throws Exception {
    try (InputStream file = RendererIT.class.getResourceAsStream(name + ".yaml")) {
      return KubernetesYaml.document(new String(file.readAllBytes(), UTF_8), name).path("cases");
    }
  }

  private void check(String name, JsonNode expected) throws NotRendered {
    Layout layout = new Layout(expected);
    if (expected.has("refused")) {
      assertThatThrownBy(() -> layout.recipe(renderer).render(), name)
          .isInstanceOf(NotRendered.class)
          .hasMessageContaining(expected.path("refused").asText());
      return;
    }
    Recipe recipe = layout.recipe(renderer);
    ObjectNode found = ObjectTrees.newObject();
    for (JsonNode object : recipe.render()) {
      String key = object.path("kind").asText() + "/" + object.at("/metadata/name").asText();
      assertThat(found.has(key)).as("%s: %s twice", name, key).isFalse();
      ObjectNode fields = found.putObject(key);
      expected
          .path("objects")
          .path(key)
          .forEachEntry(
              (at, _) -> fields.set(at, object.at(at).isMissingNode() ? null : object.at(at)));
    }
    assertThat((Object) found).as(name).isEqualTo(expected.path("objects"));
    for (String path : ObjectTrees.texts(expected.path("inputs"))) {
      assertThat(recipe.inputs()).as("%s: %s", name, path).anyMatch(input -> input.covers(path));
    }
    for (String path : ObjectTrees.texts(expected.path("unrelated"))) {
      assertThat(recipe.inputs()).as("%s: %s", name, path).noneMatch(input -> input.covers(path));
    }
  }
}
