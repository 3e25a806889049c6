package dev.tasuki.activities.gitops.render.argocd;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Glob;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.PlainFiles;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A folder of plain manifests, which needs no program. */
final class DirectorySource {
  private static final Pattern MANIFEST = Pattern.compile(".*\\.(yaml|yml|json|jsonnet)");
  private static final String SKIP = "+argocd:skip-file-rendering";

  private DirectorySource() {}

  static Rendering of(JsonNode settings, Source source, String folder) throws NotRendered {
    Glob include = Glob.ofText(ObjectTrees.text(settings.path("include"), "*"));
    Glob exclude = Glob.ofText(ObjectTrees.text(settings.path("exclude")));
    boolean recurse = settings.path("recurse").asBoolean();
    PlainFiles files = new PlainFiles("directory");
    for (Map.Entry<String, Kind> file : source.files(folder).entrySet()) {
      String path = file.getKey();
      String relative = TreePaths.below(folder, path);
      if (recurse && file.getValue() == Kind.SUBMODULE) {
        throw WhyNot.of(Text.of("render.submodule", path));
      }
      if ((recurse || !relative.contains("/"))
          && MANIFEST.matcher(relative).matches()
          && include.matches(relative)
          && !exclude.matches(relative)
          && (file.getValue() == Kind.FILE || source.kind(path) == Kind.FILE)) {
        if (path.endsWith(".jsonnet")) {
          throw WhyNot.of(Text.of("render.jsonnet", path));
        }
        files.add(source, file.getValue() == Kind.FILE ? path : source.real(path));
      }
    }
    return runner -> runner.read(files, DirectorySource::documents);
  }

  /** A file that does not look like a manifest may be anything. */
  private static List<JsonNode> documents(String text, String path) throws NotRendered {
    if (text.contains(SKIP)) {
      return List.of();
    }
    try {
      return KubernetesYaml.documents(text, path);
    } catch (NotRendered e) {
      if (path.endsWith(".json")
          || Stream.of("apiVersion:", "kind:", "metadata:").allMatch(text::contains)) {
        throw e;
      }
      return List.of();
    }
  }
}
