package dev.tasuki.activities.gitops.render.kustomize;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Checkout;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.Manifests;
import dev.tasuki.activities.gitops.render.files.Refusal;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.Runner;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.Sources;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.kustomize.NamedPaths.Named;
import dev.tasuki.activities.gitops.render.kustomize.NamedPaths.Use;
import dev.tasuki.activities.gitops.render.program.Program;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One call of {@code kustomize build}, on a checkout of only the files that the kustomizations
 * name. A path that leaves its repository is refused, and a remote base becomes a local one.
 */
public final class KustomizeBuild implements Rendering {
  private static final List<String> NAMES =
      List.of("kustomization.yaml", "kustomization.yml", "Kustomization");
  private static final int MOST_FOLDERS = 1000;

  /** All that a kustomization of transformers may do, or it could change the paths in them. */
  private static final Set<String> COLLECTING =
      Set.of("apiversion", "kind", "metadata", "resources", "bases", "nameprefix", "namesuffix");

  private final Sources sources;
  private final boolean anyFile;
  private final Checkout checkout = new Checkout();
  private final Set<String> visited = new HashSet<>();
  private final Map<String, Folder> remotes = new HashMap<>();
  private final Folder top;

  /** A folder of a repository, whose root is the folder {@code root} of the checkout. */
  private record Folder(String root, Source source, String path) {
    Folder at(String other) {
      return new Folder(root, source, other);
    }

    String inCheckout() throws NotRendered {
      return TreePaths.join(root, path);
    }
  }

  /**
   * Finds the files.
   *
   * @param kustomization takes the place of the folder's own
   * @param anyFile whether a kustomization may read files of the repository outside its folder
   */
  public KustomizeBuild(
      Sources sources, Source source, String folder, JsonNode kustomization, boolean anyFile)
      throws NotRendered {
    this.sources = sources;
    this.anyFile = anyFile;
    top = new Folder("repository", source, source.real(folder));
    visit(top, kustomization, Optional.empty());
  }

  /** The kustomization of a folder, if it has one. */
  public static Optional<ObjectNode> kustomizationIn(Source source, String folder)
      throws NotRendered {
    List<ObjectNode> found = new ArrayList<>();
    for (String name : NAMES) {
      String file = TreePaths.join(folder, name);
      if (source.kind(file) == Kind.FILE) {
        found.add(Manifests.copyOf(source.document(file)));
      }
    }
    if (found.size() > 1) {
      throw Refusal.of("render.several-kustomizations", folder);
    }
    return found.stream().findFirst();
  }

  public static boolean isKustomization(String file) {
    return NAMES.contains(TreePaths.name(file));
  }

  @Override
  public List<JsonNode> objects(Runner runner) throws NotRendered {
    String restrictor = anyFile ? "LoadRestrictionsNone" : "LoadRestrictionsRootOnly";
    return runner.run(
        Program.KUSTOMIZE,
        List.of("build", "./" + top.inCheckout(), "--load-restrictor=" + restrictor),
        checkout);
  }

  /** The objects configure plug-ins if there is a user, from whose folder their paths start. */
  private void visit(Folder folder, JsonNode kustomization, Optional<Folder> user)
      throws NotRendered {
    if (visited.size() > MOST_FOLDERS) {
      throw Refusal.of("render.too-large", folder.path());
    }
    ObjectNode written = Manifests.copyOf(kustomization);
    for (Map.Entry<String, JsonNode> field : kustomization.properties()) {
      String key = NamedPaths.folded(field.getKey());
      if (user.isPresent() && anyFile && !COLLECTING.contains(key)) {
        throw Refusal.of("render.edited-plugins", folder.path());
      }
    }
    Map<String, String> local = new HashMap<>();
    for (Named named : NamedPaths.in(kustomization)) {
      Optional<Folder> nextUser = named.use() == Use.PLUGIN ? Optional.of(folder) : user;
      if (named.use() == Use.PLUGIN && NamedPaths.isInline(named.path())) {
        addPlugins(KubernetesYaml.documents(named.path(), folder.path()), folder);
      } else if (named.use() == Use.FILE) {
        addFile(folder, named.path());
      } else if (RemoteBase.isRemote(named.path())) {
        Folder base = remote(RemoteBase.of(named.path()));
        addResource(base, nextUser);
        local.put(named.path(), TreePaths.from(folder.inCheckout(), base.inCheckout()));
      } else {
        addResource(folder.at(pathOf(folder, named.path())), nextUser);
      }
    }
    for (JsonNode list : written) {
      for (int i = 0; list instanceof ArrayNode entries && i < entries.size(); i++) {
        String path = local.get(entries.get(i).asText());
        if (path != null) {
          entries.set(i, path);
        }
      }
    }
    checkout.write(folder.inCheckout() + "/" + NAMES.getFirst(), written);
  }

  private void addResource(Folder named, Optional<Folder> user) throws NotRendered {
    Source source = named.source();
    Folder real = named.at(checkout.reach(named.root(), source, named.path()));
    if (source.kind(real.path()) == Kind.FILE) {
      checkout.add(real.root(), source, real.path());
      if (user.isPresent()) {
        String text = KubernetesYaml.decoded(source.bytes(real.path()));
        addPlugins(KubernetesYaml.documents(text, real.path()), user.get());
      }
    } else if (visited.add(real.inCheckout() + "\0" + user.map(Folder::path))) {
      Optional<ObjectNode> kustomization = kustomizationIn(source, real.path());
      if (kustomization.isPresent()) {
        visit(real, kustomization.get(), user);
      }
    }
  }

  private void addPlugins(List<JsonNode> documents, Folder user) throws NotRendered {
    for (JsonNode plugin : Manifests.objects(documents)) {
      String kind = plugin.path("kind").asText();
      if (!plugin.path("apiVersion").asText().equals("builtin") || kind.startsWith("Helm")) {
        throw Refusal.of("render.plugin", kind);
      }
      for (Named named : NamedPaths.in(plugin)) {
        addFile(user, named.path());
      }
    }
  }

  private void addFile(Folder folder, String named) throws NotRendered {
    String path = pathOf(folder, named);
    if (folder.source().kind(path) == Kind.FILE) {
      checkout.add(folder.root(), folder.source(), path);
    }
  }

  private static String pathOf(Folder folder, String named) throws NotRendered {
    if (named.contains("://")) {
      throw Refusal.of("render.remote-file", named);
    }
    if (named.startsWith("/")) {
      throw Refusal.of("render.outside", named);
    }
    return TreePaths.join(folder.path(), named);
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
