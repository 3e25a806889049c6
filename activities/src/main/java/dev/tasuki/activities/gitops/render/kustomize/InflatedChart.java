package dev.tasuki.activities.gitops.render.kustomize;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.helm.Capabilities;
import dev.tasuki.activities.gitops.render.helm.Chart;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate.Content;
import dev.tasuki.activities.gitops.render.helm.LocalChart;
import dev.tasuki.activities.gitops.render.helm.RemoteChart;
import java.util.List;

/**
 * An entry of {@code helmCharts}. Helm renders it before Kustomize runs, so that Kustomize needs
 * neither the network nor the right to start a program.
 */
final class InflatedChart {

  private InflatedChart() {}

  static Rendering of(JsonNode entry, String home, Folder folder, Capabilities capabilities)
      throws NotRendered {
    String name = entry.path("name").asText();
    String repository = ObjectTrees.text(entry.path("repo"));
    String version = ObjectTrees.text(entry.path("version"));
    String versioned = repository.isEmpty() || version.isEmpty() ? "" : name + "-" + version;
    String local = folder.resolve(home + "/" + versioned + "/" + name);
    Source source = folder.source();
    RemoteChart remote = new RemoteChart(repository, name, version);
    boolean isLocal = source.kind(local + "/Chart.yaml") == Kind.FILE || repository.isEmpty();
    HelmTemplate template =
        new HelmTemplate(
            isLocal ? LocalChart.withMissingDependencies(source, local) : Chart.of(remote),
            ObjectTrees.text(
                entry.path("nameTemplate"),
                ObjectTrees.text(entry.path("releaseName"), "release-name")),
            ObjectTrees.text(entry.path("namespace")));
    template.capabilities(capabilities);
    if (entry.path("includeCRDs").asBoolean()) {
      template.option("--include-crds");
    }
    if (entry.path("skipHooks").asBoolean()) {
      template.option("--no-hooks");
    }
    String file = ObjectTrees.text(entry.path("valuesFile"));
    Content base = remote.file("values.yaml", true);
    if (!file.isEmpty()) {
      base = Content.of(source.bytes(folder.resolve(file)));
    } else if (isLocal) {
      base = Content.of(ObjectTrees.copyOf(source.document(local + "/values.yaml")));
    }
    Content inline = Content.of(ObjectTrees.copyOf(entry.path("valuesInline")));
    List<Content> values =
        switch (entry.path("valuesInline").isEmpty() ? "" : entry.path("valuesMerge").asText()) {
          case "replace" -> List.of(inline);
          case "merge" -> List.of(inline, base);
          default -> List.of(base, inline);
        };
    values.forEach(content -> template.values("values", content));
    for (String more : ObjectTrees.texts(entry.path("additionalValuesFiles"))) {
      template.values(more, Content.of(source.bytes(folder.resolve(more))));
    }
    return template;
  }
}
