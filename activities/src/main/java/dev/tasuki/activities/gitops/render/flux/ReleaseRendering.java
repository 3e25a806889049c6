package dev.tasuki.activities.gitops.render.flux;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import dev.tasuki.activities.gitops.render.ClusterFacts;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.RenderRunner;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.helm.Capabilities;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate.Content;
import dev.tasuki.activities.gitops.render.kustomize.KustomizeBuild;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Renders a HelmRelease, without the values that it takes from Secrets. */
public final class ReleaseRendering {
  private static final int LONGEST_NAME = 53;
  private static final int HASH_LENGTH = 12;
  private static final Pattern QUOTED = Pattern.compile("(?s)'.*'|\".*\"");

  private ReleaseRendering() {}

  public static Rendering of(JsonNode object, UsedSources sources, ClusterFacts cluster)
      throws NotRendered {
    FluxObject release = new FluxObject(object, cluster);
    JsonNode spec = release.spec();
    HelmTemplate template =
        new HelmTemplate(
            ReleaseChart.of(release, sources),
            nameOf(release),
            ObjectTrees.text(spec.path("targetNamespace"), release.namespace()));
    template.capabilities(new Capabilities(cluster.kubernetesVersion(), cluster.apiVersions()));

    for (JsonNode reference : spec.path("valuesFrom")) {

      addValues(template, release, reference);
    }
    template.values("values", Content.of(ObjectTrees.copyOf(spec.path("values"))));
    if (!spec.at("/install/crds").asText().equals("Skip")) {
      template.option("--include-crds");
    }

    return runner -> {
      List<JsonNode> objects = template.objects(runner);
      for (JsonNode renderer : spec.path("postRenderers")) {
        objects = postRendered(objects, renderer.path("kustomize"), runner);
      }
      return release.withCommonMetadata(objects);
    };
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

  private static void addValues(HelmTemplate template, FluxObject release, JsonNode reference)
      throws NotRendered {
    String key = ObjectTrees.text(reference.path("valuesKey"), "values.yaml");
    String name = reference.path("name").asText();
    String path = ObjectTrees.text(reference.path("targetPath"));
    JsonNode entry = release.dataOf(reference).path(key);
    String text = entry.asText();
    if (entry.isMissingNode()) {
      if (reference.path("kind").asText().equals("ConfigMap")
          && !reference.path("optional").asBoolean()) {
        throw WhyNot.of(Text.of("render.no-key", name, key));
      }
    } else if (path.isEmpty()) {
      template.values(name, Content.of(text.getBytes(UTF_8)));
    } else if (reference.path("literal").asBoolean()) {
      template.setFile(path, Content.of(text.getBytes(UTF_8)));
    } else if (QUOTED.matcher(text).matches()) {
      template.option("--set-string=" + path + "=" + text.replaceAll("^['\"]+|['\"]+$", ""));
    } else {
      template.option("--set=" + path + "=" + text);
    }
  }

  /** Helm does not give its hooks to a post-renderer. */
  private static List<JsonNode> postRendered(
      List<JsonNode> objects, JsonNode settings, RenderRunner runner) throws NotRendered {
    Predicate<JsonNode> isHook = one -> one.at("/metadata/annotations").has("helm.sh/hook");
    ObjectNode kustomization = ObjectTrees.newObject();
    Overlay.add(kustomization, settings);
    List<JsonNode> changed =
        KustomizeBuild.over(
            objects.stream().filter(isHook.negate()).toList(), kustomization, runner);
    return Stream.concat(changed.stream(), objects.stream().filter(isHook)).toList();
  }
}
