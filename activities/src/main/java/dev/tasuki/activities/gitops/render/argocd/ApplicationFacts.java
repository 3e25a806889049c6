package dev.tasuki.activities.gitops.render.argocd;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.render.ClusterFacts;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ControllerVersion;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.helm.Capabilities;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What all sources of an Application have in common. */
record ApplicationFacts(JsonNode object, UsedSources sources, ClusterFacts cluster) {
  private static final String USUAL_NAMESPACE = "argocd";

  /** Stands for the commit, whose hash would make every commit look like a change. */
  private static final String ANY_COMMIT = "f".repeat(40);

  private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{([^}]*)}|([-*#$@!?\\d]|\\w+))");

  String name() {
    return object.at("/metadata/name").asText();
  }

  String destination() {
    return ObjectTrees.text(object.at("/spec/destination/namespace"));
  }

  /** An Application outside Argo CD's own namespace has its namespace before its name. */
  String instanceName() {
    String namespace = ObjectTrees.text(object.at("/metadata/namespace"), controllerNamespace());
    return namespace.equals(controllerNamespace()) ? name() : namespace + "_" + name();
  }

  /** An entry of the ConfigMap {@code argocd-cm}. */
  String setting(String key) {
    return settingsIn(controllerNamespace()).path("data").path(key).asText();
  }

  /** By the image of its repository server, or by the label that its chart sets. */
  Optional<ControllerVersion> version() {
    JsonNode labels = settingsIn(controllerNamespace()).at("/metadata/labels");
    return ControllerVersion.of(
            cluster.get("Deployment", controllerNamespace(), "argocd-repo-server"))
        .or(() -> ControllerVersion.in(labels.path("app.kubernetes.io/version").asText()));
  }

  /**
   * The tool that Argo CD has used for a source, such as {@code Helm}; empty if it has not said.
   */
  String reportedTool(int source) {
    boolean several = !object.at("/spec/sources").isEmpty();
    return object.at(several ? "/status/sourceTypes/" + source : "/status/sourceType").asText();
  }

  List<JsonNode> sourceList() {
    JsonNode spec = object.path("spec");
    if (spec.hasNonNull("sourceHydrator")) {
      return List.of(spec.at("/sourceHydrator/drySource"));
    }
    return spec.path("sources").isEmpty()
        ? List.of(spec.path("source"))
        : spec.path("sources").valueStream().toList();
  }

  Source repositoryOf(JsonNode source) throws NotRendered {
    return sources.at(
        source.path("repoURL").asText(), ObjectTrees.text(source.path("targetRevision")));
  }

  /** Those of the cluster, unless the settings of a tool name others. */
  Capabilities capabilities(JsonNode tool) {
    return new Capabilities(cluster.kubernetesVersion(), cluster.apiVersions()).overriddenBy(tool);
  }

  /** Replaces the variables of the build environment. An unknown one is empty. */
  String expanded(String text, JsonNode source) {
    return VARIABLE
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                variable(Objects.toString(found.group(1), found.group(2)), source)));
  }

  private String variable(String name, JsonNode source) {
    String target = ObjectTrees.text(source.path("targetRevision"));
    String revision = ObjectTrees.text(source.path("chart")).isEmpty() ? ANY_COMMIT : target;
    return switch (name) {
      case "$" -> "$";
      case "ARGOCD_APP_NAME" -> instanceName();
      case "ARGOCD_APP_NAMESPACE" -> destination();
      case "ARGOCD_APP_PROJECT_NAME" -> ObjectTrees.text(object.at("/spec/project"), "default");
      case "ARGOCD_APP_REVISION" -> revision;
      case "ARGOCD_APP_REVISION_SHORT" -> revision.substring(0, Math.min(7, revision.length()));
      case "ARGOCD_APP_REVISION_SHORT_8" -> revision.substring(0, Math.min(8, revision.length()));
      case "ARGOCD_APP_SOURCE_REPO_URL" -> source.path("repoURL").asText();
      case "ARGOCD_APP_SOURCE_PATH" -> ObjectTrees.text(source.path("path"));
      case "ARGOCD_APP_SOURCE_TARGET_REVISION" -> target;
      default -> "";
    };
  }

  /** An Application that its parent has rendered has no status to tell it. */
  private String controllerNamespace() {
    String stated = ObjectTrees.text(object.at("/status/controllerNamespace"));
    if (!stated.isEmpty()) {
      return stated;
    }
    String own = ObjectTrees.text(object.at("/metadata/namespace"), USUAL_NAMESPACE);
    return settingsIn(own).isMissingNode() && !settingsIn(USUAL_NAMESPACE).isMissingNode()
        ? USUAL_NAMESPACE
        : own;
  }

  private JsonNode settingsIn(String namespace) {
    return cluster.get("ConfigMap", namespace, "argocd-cm");
  }
}
