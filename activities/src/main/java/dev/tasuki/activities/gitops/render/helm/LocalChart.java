package dev.tasuki.activities.gitops.render.helm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.StagedFiles;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A chart in a repository, which is given its dependencies by its lock file if it has one. */
public final class LocalChart {
  private static final String ROOT = "repository";
  private static final String LOCAL = "file://";
  private static final Pattern ARCHIVE = Pattern.compile("(.+?)-v?\\d+\\.\\d+.*\\.tgz");

  private final Source source;
  private final String folder;
  private final StagedFiles files = new StagedFiles();
  private final List<JsonNode> declared;
  private final List<JsonNode> locked;

  /** The name of each chart in the folder {@code charts}, by its path. */
  private final Map<String, String> vendored = new HashMap<>();

  private LocalChart(Source source, String path) throws NotRendered {
    this.source = source;
    folder = source.real(path);
    if (source.kind(folder) == Kind.MISSING) {
      throw WhyNot.of(Text.of("render.missing", folder));
    }
    files.add(ROOT, source, folder);
    declared = listed("Chart.yaml", "requirements.yaml");
    locked = listed("Chart.lock", "requirements.lock");
    findVendored();
  }

  /** If any dependency is missing, all are replaced, as by {@code helm dependency build}. */
  public static Chart withRebuiltDependencies(Source source, String path) throws NotRendered {
    LocalChart chart = new LocalChart(source, path);
    if (chart.declared.stream().allMatch(chart::isVendored)) {
      return chart.with(List.of());
    }
    chart.requireLockInStep();
    chart.vendored.keySet().stream()
        .filter(file -> file.endsWith(".tgz"))
        .forEach(file -> chart.files.remove(ROOT + "/" + file));
    return chart.with(chart.dependencies());
  }

  /** Only the missing dependencies are added, as by Flux. */
  public static Chart withMissingDependencies(Source source, String path) throws NotRendered {
    LocalChart chart = new LocalChart(source, path);
    return chart.with(chart.dependencies().stream().filter(one -> !chart.isVendored(one)).toList());
  }

  private Chart with(List<JsonNode> dependencies) throws NotRendered {
    String chart = TreePaths.join(ROOT, folder);
    Set<RemoteChart> fetched = new LinkedHashSet<>();
    Set<String> linked = new HashSet<>();
    for (JsonNode dependency : dependencies) {
      String name = dependency.path("name").asText();
      String repository = ObjectTrees.text(dependency.path("repository"));
      if (repository.startsWith(LOCAL + "/")) {
        throw WhyNot.of(Text.of("render.outside", repository));
      } else if (repository.startsWith(LOCAL)) {
        String other = source.real(TreePaths.join(folder, repository.substring(LOCAL.length())));
        files.add(ROOT, source, other);
        if (linked.add(other)) {
          files.link(chart + "/charts/local-" + linked.size(), TreePaths.join(ROOT, other));
        }
      } else if (repository.startsWith("@") || repository.startsWith("alias:")) {
        throw WhyNot.of(Text.of("render.repository-alias", name, repository));
      } else if (!repository.isEmpty()) {
        fetched.add(
            new RemoteChart(repository, name, ObjectTrees.text(dependency.path("version"))));
      }
    }
    return new Chart(
        chart,
        runner -> {
          StagedFiles checkout = files.copy();
          int number = 0;
          for (RemoteChart remote : fetched) {
            checkout.write(chart + "/charts/fetched-" + number++ + ".tgz", remote.archive(runner));
          }
          return checkout;
        });
  }

  private List<JsonNode> dependencies() {
    return locked.isEmpty() ? declared : locked;
  }

  private boolean isVendored(JsonNode dependency) {
    return vendored.containsValue(dependency.path("name").asText());
  }

  /** Helm refuses a lock file that lacks an exact version of Chart.yaml. */
  private void requireLockInStep() throws NotRendered {
    List<String> pinned = dependencies().stream().map(LocalChart::release).toList();
    for (JsonNode dependency : declared) {
      boolean exact = dependency.path("version").asText().matches("v?\\d+\\.\\d+\\.\\d+");
      if (exact && !pinned.contains(release(dependency))) {
        throw WhyNot.of(Text.of("render.stale-lock", folder, dependency.path("name").asText()));
      }
    }
  }

  private static String release(JsonNode dependency) {
    String version = dependency.path("version").asText().replaceAll("^v|\\+.*", "");
    return dependency.path("name").asText() + " " + version;
  }

  private List<JsonNode> listed(String file, String formerly) throws NotRendered {
    JsonNode listed = source.document(TreePaths.join(folder, file)).path("dependencies");
    if (listed.isEmpty()) {
      listed = source.document(TreePaths.join(folder, formerly)).path("dependencies");
    }
    return listed.valueStream().toList();
  }

  private void findVendored() throws NotRendered {
    String charts = source.real(TreePaths.join(folder, "charts"));
    Set<String> entries = new TreeSet<>();
    for (String file : source.files(charts).keySet()) {
      TreePaths.segments(TreePaths.below(charts, file)).stream().limit(1).forEach(entries::add);
    }
    for (String entry : entries) {
      String path = TreePaths.join(charts, entry);
      Matcher archive = ARCHIVE.matcher(entry);
      vendored.put(
          path,
          archive.matches()
              ? archive.group(1)
              : source.document(path + "/Chart.yaml").path("name").asText());
    }
  }
}
