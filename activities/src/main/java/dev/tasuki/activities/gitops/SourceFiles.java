package dev.tasuki.activities.gitops;

import com.google.common.io.Files;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.YamlValue;
import dev.tasuki.activities.git.YamlValues;
import dev.tasuki.activities.kubernetes.control.GitSource;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * The files of a repository that one source deploys. Those of other environments are left out,
 * since they describe objects of the same names.
 */
final class SourceFiles {
  private static final int MOST_FOLDERS = 50;
  private static final Set<String> INCLUDING =
      Set.of(
          "resources",
          "bases",
          "components",
          "patches",
          "patchesStrategicMerge",
          "configMapGenerator");

  private final GitSource source;
  private final Set<String> roots = new LinkedHashSet<>();
  private final boolean chart;

  SourceFiles(GitSource source, RepositoryCopy copy, RevCommit commit) throws IOException {
    this.source = source;
    this.chart = copy.text(commit.getTree(), below(source.folder(), "Chart.yaml")).isPresent();
    if (!source.onlyValues()) {
      include(source.folder(), copy, commit);
    }
  }

  boolean has(String file) {
    if (source.valueFiles().contains(file)) {
      return true;
    }
    if (chart && isOfOtherEnvironment(file)) {
      return false;
    }
    return roots.stream().anyMatch(root -> root.isEmpty() || (file + "/").startsWith(root + "/"));
  }

  static boolean isYaml(String file) {
    return file.matches(".*\\.(ya?ml|json)");
  }

  /** A file of values in the chart that the source does not name. */
  private boolean isOfOtherEnvironment(String file) {
    return isYaml(file)
        && Stream.of("templates", "charts", "crds", "files", "values.yaml", "Chart.yaml")
            .noneMatch(part -> (file + "/").startsWith(below(source.folder(), part) + "/"));
  }

  /** A folder, and what its kustomization takes from elsewhere. */
  private void include(String path, RepositoryCopy copy, RevCommit commit) throws IOException {
    if (roots.size() >= MOST_FOLDERS || !roots.add(path)) {
      return;
    }
    for (String name : List.of("kustomization.yaml", "kustomization.yml", "Kustomization")) {
      for (YamlValue value :
          YamlValues.of(copy.text(commit.getTree(), below(path, name)).orElse(""))) {
        if (!value.path().isEmpty()
            && INCLUDING.contains(value.path().getFirst())
            && value.value().matches("[-\\w./]*\\.\\./[-\\w./]*")) {
          include(below(path, value.value()), copy, commit);
        }
      }
    }
  }

  private static String below(String folder, String name) {
    return Files.simplifyPath("/" + folder + "/" + name).substring(1);
  }
}
