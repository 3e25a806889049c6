package dev.tasuki.activities.gitops.render.argocd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.ClusterFacts;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.helm.RemoteChart;
import dev.tasuki.activities.gitops.render.kustomize.KustomizeBuild;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Renders all sources of an Application, each with the tool that Argo CD would choose. */
public final class ApplicationRendering {
  private static final List<String> TOOLS = List.of("helm", "kustomize", "directory", "plugin");

  /** What a file in the repository cannot override. */
  private static final List<String> PLACE = List.of("repoURL", "path", "chart", "targetRevision");

  private ApplicationRendering() {}

  public static Rendering of(JsonNode object, UsedSources sources, ClusterFacts cluster)
      throws NotRendered {
    ApplicationFacts application = new ApplicationFacts(object, sources, cluster);
    List<Rendering> parts = new ArrayList<>();
    int position = 0;
    for (JsonNode source : application.sourceList()) {
      String url = ObjectTrees.text(source.path("repoURL"));
      String chart = ObjectTrees.text(source.path("chart"));
      String revision = ObjectTrees.text(source.path("targetRevision"));
      String tool = application.reportedTool(position++);
      if (url.isEmpty()) {
        throw WhyNot.of(Text.of("render.no-source", application.name()));
      } else if (source.hasNonNull("plugin")) {
        throw plugin(source);
      } else if (tool.equals("Plugin")) {
        throw WhyNot.of(Text.of("render.discovered-plugin", application.name()));
      } else if (url.startsWith("oci://")) {
        if (!tool.matches("|Helm") || !ObjectTrees.text(source.path("path")).matches("[./]*")) {
          throw WhyNot.of(Text.of("render.oci-files", url));
        }
        parts.add(HelmSource.remote(application, source, RemoteChart.at(url, revision)));
      } else if (!chart.isEmpty()) {
        parts.add(HelmSource.remote(application, source, new RemoteChart(url, chart, revision)));
      } else if (!ObjectTrees.text(source.path("path")).isEmpty()
          || object.at("/spec/sources").isEmpty()) {
        parts.add(inGit(application, source));
      }
    }
    return runner -> {
      Map<Object, JsonNode> objects = new LinkedHashMap<>();
      for (Rendering part : parts) {
        part.objects(runner).forEach(one -> objects.put(identity(one, application), one));
      }
      return List.copyOf(objects.values());
    };
  }

  /** Of two objects with the same identity, the later one is applied. */
  private static Object identity(JsonNode object, ApplicationFacts application) {
    String name = ObjectTrees.text(object.at("/metadata/name"));
    return name.isEmpty()
        ? new Object()
        : List.of(
            TreePaths.parent(object.path("apiVersion").asText()),
            object.path("kind").asText(),
            ObjectTrees.text(object.at("/metadata/namespace"), application.destination()),
            name);
  }

  private static Rendering inGit(ApplicationFacts application, JsonNode declared)
      throws NotRendered {
    Source files = application.repositoryOf(declared);
    String folder = files.real(TreePaths.join("", ObjectTrees.text(declared.path("path"))));
    if (files.kind(folder) != Kind.FOLDER) {
      throw WhyNot.of(Text.of("render.missing", folder));
    }
    JsonNode source = overridden(application, declared, files, folder);
    return switch (toolOf(application, source, files, folder)) {
      case "helm" -> HelmSource.local(application, source, files, folder);
      case "kustomize" -> KustomizeSource.of(application, source, files, folder);
      case "directory" -> DirectorySource.of(source.path("directory"), files, folder);
      default -> throw plugin(source);
    };
  }

  /** The source with the overrides that stand in its folder, such as those of Image Updater. */
  private static JsonNode overridden(
      ApplicationFacts application, JsonNode declared, Source files, String folder)
      throws NotRendered {
    ObjectNode source = ObjectTrees.copyOf(declared);
    for (String tool : List.of("helm", "kustomize", "directory")) {
      if (saysNothing(source.path(tool))) {
        source.remove(tool);
      }
    }
    for (String suffix : List.of("", "-" + application.instanceName())) {
      String file = TreePaths.join(folder, ".argocd-source" + suffix + ".yaml");
      source = ObjectTrees.merged(source, ObjectTrees.copyOf(files.document(file)).remove(PLACE));
    }
    return source;
  }

  /** Argo CD drops such settings from an Application before it renders. */
  private static boolean saysNothing(JsonNode settings) {
    if (settings.isObject()) {
      return settings.valueStream().allMatch(ApplicationRendering::saysNothing);
    }
    return settings.isBoolean()
        ? !settings.asBoolean()
        : settings.isEmpty() && ObjectTrees.text(settings).isEmpty();
  }

  private static String toolOf(
      ApplicationFacts application, JsonNode source, Source files, String folder)
      throws NotRendered {
    List<String> named = TOOLS.stream().filter(source::hasNonNull).toList();
    if (named.size() > 1) {
      throw WhyNot.of(Text.of("render.several-tools", String.join(", ", named)));
    }
    Predicate<String> enabled = tool -> !application.setting(tool + ".enable").equals("false");
    if (!named.isEmpty()) {
      return enabled.test(named.getFirst()) ? named.getFirst() : "directory";
    }
    if (KustomizeBuild.kustomizationIn(files, folder).isPresent() && enabled.test("kustomize")) {
      return "kustomize";
    }
    boolean isChart = files.kind(TreePaths.join(folder, "Chart.yaml")) == Kind.FILE;
    return isChart && enabled.test("helm") ? "helm" : "directory";
  }

  private static NotRendered plugin(JsonNode source) {
    return WhyNot.of(
        Text.of("render.plugin", ObjectTrees.text(source.at("/plugin/name"), "plugin")));
  }
}
