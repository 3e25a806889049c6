package dev.tasuki.activities.gitops.render.kustomize;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.RenderRunner;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.StagedFiles;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.program.RenderProgram;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One call of {@code kustomize build}. */
public final class KustomizeBuild implements Rendering {
  private static final List<String> NAMES =
      List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

  private final KustomizeFiles files;
  private final List<String> arguments;

  /** The given kustomization takes the place of the folder's own. */
  public KustomizeBuild(
      UsedSources sources,
      Source source,
      String folder,
      JsonNode kustomization,
      BuildOptions options)
      throws NotRendered {
    Folder top = new Folder("repository", source, source.real(folder));
    files = new KustomizeFiles(sources, options);
    files.visit(top, kustomization, Optional.empty());
    String restrictor = options.anyFile() ? "LoadRestrictionsNone" : "LoadRestrictionsRootOnly";
    arguments = List.of("build", "./" + top.inCheckout(), "--load-restrictor=" + restrictor);
  }

  /** The kustomization of a folder, if it has one. */
  public static Optional<ObjectNode> kustomizationIn(Source source, String folder)
      throws NotRendered {
    List<ObjectNode> found = new ArrayList<>();
    for (String name : NAMES) {
      String file = TreePaths.join(folder, name);
      if (source.kind(file) == Kind.FILE) {
        found.add(ObjectTrees.copyOf(source.document(file)));
      }
    }
    if (found.size() > 1) {
      throw WhyNot.of(Text.of("render.several-kustomizations", folder));
    }
    return found.stream().findFirst();
  }

  public static boolean isKustomization(String file) {
    return NAMES.contains(TreePaths.name(file));
  }

  /** Applies a kustomization that names no files to some objects. */
  public static List<JsonNode> over(
      List<JsonNode> objects, JsonNode kustomization, RenderRunner runner) throws NotRendered {
    ObjectNode complete = ObjectTrees.copyOf(kustomization);
    complete.putArray("resources").add("objects.yaml");
    StagedFiles checkout = new StagedFiles();
    checkout.write("kustomization.yaml", complete);
    checkout.write("objects.yaml", objects);
    return runner.run(RenderProgram.KUSTOMIZE, List.of("build", "."), checkout);
  }

  @Override
  public List<JsonNode> objects(RenderRunner runner) throws NotRendered {
    return runner.run(RenderProgram.KUSTOMIZE, arguments, files.checkout(runner));
  }
}
