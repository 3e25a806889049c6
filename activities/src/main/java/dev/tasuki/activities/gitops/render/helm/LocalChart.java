package dev.tasuki.activities.gitops.render.helm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Checkout;
import dev.tasuki.activities.gitops.render.files.Manifests;
import dev.tasuki.activities.gitops.render.files.Refusal;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives a chart in a repository its dependencies, as {@code helm dependency build} would. */
final class LocalChart {
  private static final String ROOT = "repository";
  private static final String LOCAL = "file://";
  private static final Pattern ARCHIVE = Pattern.compile("(.+?)-v?\\d+\\.\\d+.*\\.tgz");

  private LocalChart() {}

  static Chart of(Source source, String path) throws NotRendered {
    String folder = source.real(path);
    Checkout checkout = new Checkout();
    checkout.add(ROOT, source, folder);
    String chart = TreePaths.join(ROOT, folder);
    List<JsonNode> declared = listed(source, folder, "Chart.yaml", "requirements.yaml");
    Map<String, String> vendored = vendored(source, TreePaths.join(folder, "charts"));
    if (declared.stream().allMatch(one -> vendored.containsValue(one.path("name").asText()))) {
      return new Chart.Unpacked(checkout, chart, List.of());
    }
    vendored.keySet().stream()
        .filter(file -> file.endsWith(".tgz"))
        .forEach(file -> checkout.remove(ROOT + "/" + file));
    List<JsonNode> locked = listed(source, folder, "Chart.lock", "requirements.lock");
    Set<RemoteChart> fetched = new LinkedHashSet<>();
    Set<String> linked = new HashSet<>();
    for (JsonNode dependency : locked.isEmpty() ? declared : locked) {
      String name = dependency.path("name").asText();
      String repository = Manifests.text(dependency.path("repository"));
      if (repository.startsWith(LOCAL + "/")) {
        throw Refusal.of("render.outside", repository);
      } else if (repository.startsWith(LOCAL)) {
        String other = source.real(TreePaths.join(folder, repository.substring(LOCAL.length())));
        checkout.add(ROOT, source, other);
        if (linked.add(other)) {
          checkout.link(chart + "/charts/local-" + linked.size(), TreePaths.join(ROOT, other));
        }
      } else if (repository.startsWith("@") || repository.startsWith("alias:")) {
        throw Refusal.of("render.repository-alias", name, repository);
      } else if (!repository.isEmpty()) {
        fetched.add(new RemoteChart(repository, name, Manifests.text(dependency.path("version"))));
      }
    }
    requireLockInStep(declared, locked, folder);
    return new Chart.Unpacked(checkout, chart, List.copyOf(fetched));
  }

  /** Helm refuses a lock file that is older than an exact version in Chart.yaml. */
  private static void requireLockInStep(
      List<JsonNode> declared, List<JsonNode> locked, String chart) throws NotRendered {
    Set<String> pinned = new HashSet<>();
    locked.forEach(dependency -> pinned.add(release(dependency)));
    for (JsonNode dependency : locked.isEmpty() ? List.<JsonNode>of() : declared) {
      boolean exact = dependency.path("version").asText().matches("v?\\d+\\.\\d+\\.\\d+");
      if (exact && !pinned.contains(release(dependency))) {
        throw Refusal.of("render.stale-lock", chart, dependency.path("name").asText());
      }
    }
  }

  private static String release(JsonNode dependency) {
    String version = dependency.path("version").asText().replaceAll("^v|\\+.*", "");
    return dependency.path("name").asText() + " " + version;
  }

  private static List<JsonNode> listed(Source source, String folder, String file, String formerly)
      throws NotRendered {
    JsonNode listed = source.document(TreePaths.join(folder, file)).path("dependencies");
    if (listed.isEmpty()) {
      listed = source.document(TreePaths.join(folder, formerly)).path("dependencies");
    }
    return listed.valueStream().toList();
  }

  /** The name of each chart in the folder {@code charts}, by its path. */
  private static Map<String, String> vendored(Source source, String charts) throws NotRendered {
    String real = source.real(charts);
    Set<String> entries = new TreeSet<>();
    for (String file : source.files(real).keySet()) {
      TreePaths.segments(TreePaths.below(real, file)).stream().limit(1).forEach(entries::add);
    }
    Map<String, String> names = new HashMap<>();
    for (String entry : entries) {
      String path = TreePaths.join(real, entry);
      Matcher archive = ARCHIVE.matcher(entry);
      names.put(
          path,
          archive.matches()
              ? archive.group(1)
              : source.document(path + "/Chart.yaml").path("name").asText());
    }
    return names;
  }
}
