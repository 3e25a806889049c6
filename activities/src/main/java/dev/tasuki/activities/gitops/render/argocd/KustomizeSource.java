package dev.tasuki.activities.gitops.render.argocd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.helm.Capabilities;
import dev.tasuki.activities.gitops.render.kustomize.BuildOptions;
import dev.tasuki.activities.gitops.render.kustomize.KustomizeBuild;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A kustomization, with the edits that Argo CD makes by {@code kustomize edit} before it builds.
 */
final class KustomizeSource {
  private final ApplicationFacts application;
  private final JsonNode source;
  private final JsonNode settings;
  private final ObjectNode kustomization;

  private KustomizeSource(ApplicationFacts application, JsonNode source, ObjectNode kustomization) {
    this.application = application;
    this.source = source;
    this.settings = source.path("kustomize");
    this.kustomization = kustomization;
  }

  static Rendering of(ApplicationFacts application, JsonNode source, Source files, String folder)
      throws NotRendered {
    ObjectNode kustomization =
        KustomizeBuild.kustomizationIn(files, folder)
            .orElseThrow(
                () -> WhyNot.of(Text.of("render.missing", folder + "/kustomization.yaml")));
    KustomizeSource edits = new KustomizeSource(application, source, kustomization);
    edits.setFields();
    edits.addLabelsAndAnnotations();
    edits.addComponents(files, folder);
    String version = ObjectTrees.text(source.at("/kustomize/version"));
    String options =
        application.setting("kustomize.buildOptions" + (version.isEmpty() ? "" : "." + version));
    Optional<Capabilities> helm =
        options.contains("--enable-helm")
            ? Optional.of(application.capabilities(source.path("kustomize")))
            : Optional.empty();
    return new KustomizeBuild(
        application.sources(),
        files,
        folder,
        kustomization,
        new BuildOptions(options.contains("LoadRestrictionsNone"), helm));
  }

  private void setFields() throws NotRendered {
    for (String field : List.of("namePrefix", "nameSuffix", "namespace")) {
      if (!ObjectTrees.text(settings.path(field)).isEmpty()) {
        kustomization.set(field, settings.path(field));
      }
    }
    List<String> images = ObjectTrees.texts(settings.path("images"));
    ImageOverrides.set(
        kustomization, images.stream().map(image -> application.expanded(image, source)).toList());
    for (JsonNode replica : settings.path("replicas")) {
      ObjectTrees.listIn(kustomization, "replicas")
          .removeIf(other -> other.path("name").equals(replica.path("name")))
          .addObject()
          .put("name", replica.path("name").asText())
          .put("count", replica.path("count").asInt());
    }
    settings
        .path("patches")
        .forEach(patch -> ObjectTrees.listIn(kustomization, "patches").add(patch));
  }

  private void addLabelsAndAnnotations() {
    ObjectNode labels = entries("commonLabels", true);
    if (!labels.isEmpty() && settings.path("labelWithoutSelector").asBoolean()) {
      ObjectTrees.listIn(kustomization, "labels")
          .addObject()
          .put("includeTemplates", settings.path("labelIncludeTemplates").asBoolean())
          .set("pairs", labels);
    } else if (!labels.isEmpty()) {
      ObjectTrees.mappingIn(kustomization, "commonLabels").setAll(labels);
    }
    ObjectNode annotations =
        entries("commonAnnotations", settings.path("commonAnnotationsEnvsubst").asBoolean());
    if (!annotations.isEmpty()) {
      ObjectTrees.mappingIn(kustomization, "commonAnnotations").setAll(annotations);
    }
  }

  private ObjectNode entries(String field, boolean expand) {
    ObjectNode entries = ObjectTrees.newObject();
    for (Map.Entry<String, JsonNode> entry : settings.path(field).properties()) {
      String value = ObjectTrees.text(entry.getValue());
      entries.put(entry.getKey(), expand ? application.expanded(value, source) : value);
    }
    return entries;
  }

  private void addComponents(Source files, String folder) throws NotRendered {
    for (String component : ObjectTrees.texts(settings.path("components"))) {
      boolean skipped =
          settings.path("ignoreMissingComponents").asBoolean()
              && KustomizeBuild.kustomizationIn(files, TreePaths.join(folder, component)).isEmpty();
      if (!skipped && !ObjectTrees.texts(kustomization.path("components")).contains(component)) {
        ObjectTrees.listIn(kustomization, "components").add(component);
      }
    }
  }
}
