package dev.tasuki.activities.gitops.render.flux;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.ClusterFacts;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.PlainFiles;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.kustomize.BuildOptions;
import dev.tasuki.activities.gitops.render.kustomize.KustomizeBuild;
import dev.tasuki.values.message.Text;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Renders a Kustomization. Files that SOPS has encrypted stay encrypted. */
public final class KustomizationRendering {
  private static final Map<String, String> FIELDS =
      Map.of(
          "targetNamespace", "namespace",
          "namePrefix", "namePrefix",
          "nameSuffix", "nameSuffix",
          "buildMetadata", "buildMetadata");

  private KustomizationRendering() {}

  public static Rendering of(JsonNode object, UsedSources sources, ClusterFacts cluster)
      throws NotRendered {
    FluxObject deployer = new FluxObject(object, cluster);
    FluxObject named = deployer.follow(deployer.spec().path("sourceRef"));
    Source source =
        named.kind().equals("ExternalArtifact")
            ? GeneratedArtifact.of(named, sources)
            : GitArtifact.of(named, sources);
    Rendering built = build(deployer.spec(), sources, source);
    Substitution substitution = new Substitution(deployer);
    return runner -> deployer.withCommonMetadata(substitution.in(built.objects(runner)));
  }

  private static Rendering build(JsonNode spec, UsedSources sources, Source source)
      throws NotRendered {
    String folder = TreePaths.join("", ObjectTrees.text(spec.path("path")));
    if (source.kind(folder) != Kind.FOLDER) {
      throw WhyNot.of(Text.of("render.missing", folder));
    }
    Optional<ObjectNode> own = KustomizeBuild.kustomizationIn(source, folder);
    ObjectNode kustomization = own.orElseGet(ObjectTrees::newObject);
    edit(kustomization, spec, source, folder);
    if (own.isEmpty()) {
      SortedMap<String, Kind> resources = resourcesIn(source, folder);
      if (kustomization.isEmpty() && !resources.containsValue(Kind.FOLDER)) {
        PlainFiles files = new PlainFiles("kustomization");
        resources.keySet().forEach(file -> files.add(source, file));
        return runner -> runner.read(files, KubernetesYaml::documents);
      }
      ArrayNode listed = kustomization.putArray("resources");
      resources.keySet().forEach(path -> listed.add("./" + TreePaths.below(folder, path)));
    }
    if (kustomization.path("resources").isEmpty()) {
      // Flux adds this, as Kustomize refuses a kustomization that says nothing.
      kustomization.putArray("buildMetadata").add("originAnnotations");
    }
    return new KustomizeBuild(
        sources, source, folder, kustomization, new BuildOptions(true, Optional.empty()));
  }

  /** All YAML files at any depth, except that a folder with a kustomization stands for itself. */
  private static SortedMap<String, Kind> resourcesIn(Source source, String folder)
      throws NotRendered {
    SortedMap<String, Kind> files = source.files(folder);
    Set<String> kustomized =
        files.keySet().stream()
            .filter(KustomizeBuild::isKustomization)
            .map(TreePaths::parent)
            .collect(Collectors.toSet());
    SortedMap<String, Kind> resources = new TreeMap<>();
    for (Map.Entry<String, Kind> file : files.entrySet()) {
      String path = file.getKey();
      String outermost = path;
      for (String above = path; !above.equals(folder); above = TreePaths.parent(above)) {
        outermost = kustomized.contains(above) ? above : outermost;
      }
      if (!outermost.equals(path)) {
        resources.put(outermost, Kind.FOLDER);
      } else if (file.getValue() == Kind.SUBMODULE) {
        throw WhyNot.of(Text.of("render.submodule", path));
      } else if (path.endsWith(".yaml") || path.endsWith(".yml")) {
        resources.put(path, Kind.FILE);
      }
    }
    return resources;
  }

  private static void edit(ObjectNode kustomization, JsonNode spec, Source source, String folder)
      throws NotRendered {
    for (Map.Entry<String, String> field : new TreeMap<>(FIELDS).entrySet()) {
      if (spec.hasNonNull(field.getKey())) {
        kustomization.set(field.getValue(), spec.path(field.getKey()));
      }
    }
    for (String component : ObjectTrees.texts(spec.path("components"))) {
      if (!spec.path("ignoreMissingComponents").asBoolean()
          || KustomizeBuild.kustomizationIn(source, TreePaths.join(folder, component))
              .isPresent()) {
        ObjectTrees.listIn(kustomization, "components").add(component);
      }
    }
    Overlay.add(kustomization, spec);
  }
}
