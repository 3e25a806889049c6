package dev.tasuki.activities.gitops.render.flux;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import dev.tasuki.activities.gitops.render.ClusterFacts;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ControllerVersion;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.RenderRunner;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.helm.Capabilities;
import dev.tasuki.activities.gitops.render.helm.Chart;
import dev.tasuki.activities.gitops.render.helm.HelmFour;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate;
import dev.tasuki.activities.gitops.render.kustomize.KustomizeBuild;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Renders a HelmRelease, without the values that it takes from Secrets. */
public final class ReleaseRendering {
  private static final int LONGEST_NAME = 53;
  private static final int HASH_LENGTH = 12;

  private ReleaseRendering() {}

  public static Rendering of(JsonNode object, UsedSources sources, ClusterFacts cluster)
      throws NotRendered {
    FluxObject release = new FluxObject(object, cluster);
    JsonNode spec = release.spec();
    JsonNode controller = cluster.get("Deployment", "flux-system", "helm-controller");
    // Both the form of the history and Helm 4 came with 1.5.
    boolean helmFour =
        ControllerVersion.of(controller)
            .map(version -> version.isAtLeast(1, 5))
            .orElse(object.at("/status/history/0").has("apiVersion"));
    Chart chart = ReleaseChart.of(release, sources);
    HelmTemplate template =
        new HelmTemplate(
            helmFour ? HelmFour.of(chart) : chart,
            nameOf(release),
            ObjectTrees.text(spec.path("targetNamespace"), release.namespace()));
    template.capabilities(new Capabilities(cluster.kubernetesVersion(), cluster.apiVersions()));
    ReleaseValues.addTo(template, release);
    if (!spec.at("/install/crds").asText().equals("Skip")) {
      template.option("--include-crds");
    }
    String byDefault =
        !helmFour && object.at("/status/history").has(0) ? "nohooks" : strategyOf(controller);
    String strategy = ObjectTrees.text(spec.path("postRenderStrategy"), byDefault);
    return runner -> postRendered(release, template.objects(runner), strategy, runner);
  }

  /** Whether post-renderers get the hooks by default; empty if the controller cannot be read. */
  private static String strategyOf(JsonNode controller) {
    boolean asHelmThree = controller.path("spec").toString().contains("UseHelm3Defaults=true");
    return ControllerVersion.of(controller)
        .map(version ->
            version.isAtLeast(1, 6)
                ? !asHelmThree
                : version.isAtLeast(1, 5) && !version.isAtLeast(1, 5, 4))
        .map(hooks -> hooks ? "combined" : "nohooks")
        .orElse("");
  }

  private static String nameOf(FluxObject release) {
    String target = ObjectTrees.text(release.spec().path("targetNamespace"));
    String name =
        ObjectTrees.text(
            release.spec().path("releaseName"),
            (target.isEmpty() ? "" : target + "-") + release.name());
    if (name.length() <= LONGEST_NAME) {
      return name;
    }
    String hash = Hashing.sha256().hashString(name, UTF_8).toString().substring(0, HASH_LENGTH);
    return name.substring(0, LONGEST_NAME - HASH_LENGTH - 1) + "-" + hash;
  }

  private static List<JsonNode> postRendered(
      FluxObject release, List<JsonNode> objects, String strategy, RenderRunner runner)
      throws NotRendered {
    Predicate<JsonNode> isHook = one -> one.at("/metadata/annotations").has("helm.sh/hook");
    List<JsonNode> hooks = objects.stream().filter(isHook).toList();
    List<JsonNode> others = objects.stream().filter(isHook.negate()).toList();
    if (!strategy.matches("nohooks|separate")) {
      List<JsonNode> all = patched(release, objects, runner);
      if (strategy.isEmpty() && !all.containsAll(release.withCommonMetadata(hooks))) {
        throw WhyNot.of(Text.of("render.hook-strategy", release.name()));
      }
      return all;
    }
    List<JsonNode> apart =
        strategy.equals("nohooks") || hooks.isEmpty() ? hooks : patched(release, hooks, runner);
    return Stream.concat(patched(release, others, runner).stream(), apart.stream()).toList();
  }

  private static List<JsonNode> patched(
      FluxObject release, List<JsonNode> objects, RenderRunner runner) throws NotRendered {
    List<JsonNode> changed = objects;
    for (JsonNode renderer : release.spec().path("postRenderers")) {
      ObjectNode kustomization = ObjectTrees.newObject();
      Overlay.add(kustomization, renderer.path("kustomize"));
      changed = KustomizeBuild.over(changed, kustomization, runner);
    }
    return release.withCommonMetadata(changed);
  }
}
