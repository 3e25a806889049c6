package dev.tasuki.activities.gitops.render.kustomize;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.RenderRunner;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.StagedFiles;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.helm.Capabilities;
import dev.tasuki.activities.gitops.render.kustomize.NamedPaths.Named;
import dev.tasuki.activities.gitops.render.kustomize.NamedPaths.Use;
import dev.tasuki.values.message.Text;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects only the files that kustomizations name. A path that leaves its repository is refused,
 * and a remote base or a chart becomes a local resource.
 */
final class KustomizeFiles {
  private static final int MOST_FOLDERS = 500;

  private final UsedSources sources;
  private final BuildOptions options;
  private final StagedFiles checkout = new StagedFiles();
  private final Set<String> visited = new HashSet<>();
  private final Map<String, Folder> remotes = new HashMap<>();
  private final Map<String, Rendering> charts = new TreeMap<>();

  KustomizeFiles(UsedSources sources, BuildOptions options) {
    this.sources = sources;
    this.options = options;
  }

  StagedFiles checkout(RenderRunner runner) throws NotRendered {
    StagedFiles complete = checkout.copy();
    for (Map.Entry<String, Rendering> chart : charts.entrySet()) {
      complete.write(chart.getKey(), chart.getValue().objects(runner));
    }
    return complete;
  }

  /** The objects configure plug-ins if there is a user, from whose folder their paths start. */
  void visit(Folder folder, JsonNode kustomization, Optional<Folder> user) throws NotRendered {
    if (visited.size() > MOST_FOLDERS) {
      throw WhyNot.of(Text.of("render.too-large", folder.path()));
    }

    ObjectNode written = ObjectTrees.copyOf(kustomization);
    for (Named named : NamedPaths.in(kustomization)) {
      Optional<Folder> nextUser = named.use() == Use.PLUGIN ? Optional.of(folder) : user;
      if (named.use() == Use.PLUGIN && NamedPaths.isInline(named.path())) {
        addPlugins(KubernetesYaml.documents(named.path(), folder.path()), folder);
      } else if (named.use() == Use.FILE) {
        addFile(folder, named.path());
      } else if (RemoteBase.isRemote(named.path())) {
        Folder base = remote(RemoteBase.of(named.path()));
        addResource(base, nextUser);
        replace(written, named.path(), TreePaths.from(folder.inCheckout(), base.inCheckout()));
      } else {
        addResource(folder.at(folder.resolve(named.path())), nextUser);
      }
    }
    if (options.helm().isPresent()) {
      inflateCharts(folder, written, options.helm().get());
    }
    checkout.write(folder.inCheckout() + "/kustomization.yaml", written);
  }

  private static void replace(ObjectNode kustomization, String entry, String other) {
    for (JsonNode list : kustomization) {
      for (int i = 0; list instanceof ArrayNode entries && i < entries.size(); i++) {
        if (entries.get(i).asText().equals(entry)) {
          entries.set(i, other);
        }
      }
    }
  }

  private void inflateCharts(Folder folder, ObjectNode kustomization, Capabilities capabilities)
      throws NotRendered {
    String home = ObjectTrees.text(kustomization.at("/helmGlobals/chartHome"), "charts");
    for (JsonNode chart : kustomization.path("helmCharts")) {
      String file = ".inflated-chart-" + charts.size() + ".yaml";
      charts.put(
          folder.inCheckout() + "/" + file, InflatedChart.of(chart, home, folder, capabilities));
      ObjectTrees.listIn(kustomization, "resources").add(file);
    }
    kustomization.remove(List.of("helmCharts", "helmGlobals"));
  }

  private void addResource(Folder named, Optional<Folder> user) throws NotRendered {
    Source source = named.source();
    Folder real = named.at(checkout.reach(named.root(), source, named.path()));
    Kind kind = source.kind(real.path());
    if (kind == Kind.FILE) {
      checkout.add(real.root(), source, real.path());
      if (user.isPresent()) {
        String text = KubernetesYaml.decoded(source.bytes(real.path()));
        addPlugins(KubernetesYaml.documents(text, real.path()), user.get());
      }
    } else if (kind == Kind.MISSING) {
      throw WhyNot.of(Text.of("render.missing", real.path()));
    } else if (visited.add(real.inCheckout() + "\0" + user.map(Folder::path))) {
      ObjectNode kustomization =
          KustomizeBuild.kustomizationIn(source, real.path())
              .orElseThrow(
                  () -> WhyNot.of(Text.of("render.missing", real.path() + "/kustomization.yaml")));
      visit(real, kustomization, user);
    }
  }

  private void addPlugins(List<JsonNode> documents, Folder user) throws NotRendered {
    for (JsonNode plugin : ObjectTrees.objects(documents)) {
      String kind = plugin.path("kind").asText();
      if (!plugin.path("apiVersion").asText().equals("builtin") || kind.startsWith("Helm")) {
        throw WhyNot.of(Text.of("render.plugin", kind));
      }
      for (Named named : NamedPaths.in(plugin)) {
        addFile(user, named.path());
      }
    }
  }

  private void addFile(Folder folder, String named) throws NotRendered {
    String path = folder.resolve(named);
    if (folder.source().kind(path) == Kind.FILE) {
      checkout.add(folder.root(), folder.source(), path);
    }
  }

  private Folder remote(RemoteBase base) throws NotRendered {
    String key = base.url() + "\0" + base.revision();
    Folder root = remotes.get(key);
    if (root == null) {
      root = new Folder("remote-" + remotes.size(), sources.at(base.url(), base.revision()), "");
      remotes.put(key, root);
    }
    return root.at(base.path());
  }
}
