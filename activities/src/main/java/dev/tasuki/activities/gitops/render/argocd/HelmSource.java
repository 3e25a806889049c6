package dev.tasuki.activities.gitops.render.argocd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Glob;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.helm.Chart;
import dev.tasuki.activities.gitops.render.helm.HelmFour;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate.Content;
import dev.tasuki.activities.gitops.render.helm.LocalChart;
import dev.tasuki.activities.gitops.render.helm.RemoteChart;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A source that is a chart, with the values that the Application gives it. */
final class HelmSource {
  private static final Pattern UNESCAPED_COMMA = Pattern.compile("(?<!\\\\),");

  private final ApplicationFacts application;
  private final JsonNode source;
  private final JsonNode helm;
  private final OwnFiles own;

  /** Finds the files that are named without a reference to another source. */
  @FunctionalInterface
  private interface OwnFiles {
    List<ValueFile> at(String path, boolean optional) throws NotRendered;
  }

  /** A file, its place among all repositories, and whether a pattern has matched it. */
  private record ValueFile(String place, Content content, boolean matched) {}

  private HelmSource(ApplicationFacts application, JsonNode source, OwnFiles own) {
    this.application = application;
    this.source = source;
    this.helm = source.path("helm");
    this.own = own;
  }

  static Rendering local(ApplicationFacts application, JsonNode source, Source files, String folder)
      throws NotRendered {
    OwnFiles own =
        (path, optional) ->
            read(source, files, TreePaths.join(path.startsWith("/") ? "" : folder, path), optional);
    return new HelmSource(application, source, own)
        .template(LocalChart.withRebuiltDependencies(files, folder));
  }

  static Rendering remote(ApplicationFacts application, JsonNode source, RemoteChart chart)
      throws NotRendered {
    OwnFiles own =
        (path, optional) -> {
          if (path.matches(".*[*?\\[].*")) {
            throw WhyNot.of(Text.of("render.unsupported", path, "Application", application.name()));
          }
          return List.of(new ValueFile(path, chart.file(path, optional), false));
        };
    return new HelmSource(application, source, own).template(Chart.of(chart));
  }

  private Rendering template(Chart chart) throws NotRendered {
    HelmTemplate template =
        new HelmTemplate(
            isAtLeast(3, 5).orElse(false) ? HelmFour.of(chart) : chart,
            ObjectTrees.text(helm.path("releaseName"), application.name()),
            ObjectTrees.text(helm.path("namespace"), application.destination()));
    template.capabilities(application.capabilities(helm));
    for (ValueFile file : valueFiles()) {
      template.values(file.place(), asHelmReads(file.place(), file.content()));
    }
    template.values(
        "values",
        helm.hasNonNull("valuesObject")
            ? Content.of(helm.path("valuesObject"))
            : asHelmReads(
                "values", Content.of(ObjectTrees.text(helm.path("values")).getBytes(UTF_8))));
    for (JsonNode parameter : helm.path("parameters")) {
      String option = parameter.path("forceString").asBoolean() ? "--set-string=" : "--set=";
      String value = application.expanded(ObjectTrees.text(parameter.path("value")), source);
      template.option(option + parameter.path("name").asText() + "=" + escaped(value));
    }
    for (JsonNode parameter : helm.path("fileParameters")) {
      for (ValueFile file : files(parameter.path("path").asText(), false)) {
        template.setFile(parameter.path("name").asText(), file.content());
      }
    }
    if (!helm.path("skipCrds").asBoolean()) {
      template.option("--include-crds");
    }

    return template;
  }

  /** Absent if the cluster does not show the version of Argo CD. */
  private Optional<Boolean> isAtLeast(int major, int minor) {
    return application.version().map(version -> version.isAtLeast(major, minor));
  }

  /** Since 3.4, Argo CD takes each file once, and leaves a named one out of its patterns. */
  private List<ValueFile> valueFiles() throws NotRendered {
    boolean optional = helm.path("ignoreMissingValueFiles").asBoolean();
    List<ValueFile> all = new ArrayList<>();
    for (String named : ObjectTrees.texts(helm.path("valueFiles"))) {
      all.addAll(files(named, optional));
    }
    List<ValueFile> named = all.stream().filter(file -> !file.matched()).toList();
    if (!isAtLeast(3, 4).orElse(true)) {
      return named;
    }
    List<String> places = named.stream().map(ValueFile::place).toList();
    if (application.version().isEmpty()
        && named.size() == all.size()
        && !places.stream()
            .distinct()
            .toList()
            .equals(places.reversed().stream().distinct().toList().reversed())) {
      throw WhyNot.of(Text.of("render.argo-version", "valueFiles"));
    }
    Set<String> seen = new HashSet<>();
    all.removeIf(
        file -> (file.matched() && places.contains(file.place())) || !seen.add(file.place()));
    return List.copyOf(all);
  }

  /** Helm 3 reads only the first document of a file. Helm 4, since Argo CD 3.5, merges them. */
  private Content asHelmReads(String name, Content file) {
    Optional<Boolean> merges = isAtLeast(3, 5);
    return runner -> {
      Optional<byte[]> bytes = file.read(runner);
      String text = bytes.map(KubernetesYaml::decoded).orElse("");
      List<JsonNode> documents =
          text.contains("\n---") ? KubernetesYaml.documents(text, name) : List.of();
      if (documents.size() < 2) {
        return bytes;
      }
      if (!merges.orElseThrow(() -> WhyNot.of(Text.of("render.argo-version", name)))) {
        return Content.of(documents.getFirst()).read(runner);
      }
      return Content.of(documents.stream().reduce(ObjectTrees::merged).orElseThrow()).read(runner);
    };
  }

  /** A comma separates values only within the braces of a list. */
  private static String escaped(String value) {
    return value.startsWith("{") && value.endsWith("}")
        ? value
        : UNESCAPED_COMMA.matcher(value).replaceAll("\\\\,");
  }

  private List<ValueFile> files(String named, boolean optional) throws NotRendered {
    for (JsonNode other : application.sourceList()) {
      String reference = "$" + ObjectTrees.text(other.path("ref")) + "/";
      if (other.hasNonNull("ref") && named.startsWith(reference)) {
        String path = application.expanded(named.substring(reference.length()), source);
        return read(other, application.repositoryOf(other), TreePaths.join("", path), optional);
      }
    }
    String path = application.expanded(named, source);
    if (path.contains("://")) {
      throw WhyNot.of(Text.of("render.remote-file", path));
    }
    return own.at(path, optional);
  }

  /** A file, or those that match a pattern: by name, and a folder's before those of its folders. */
  private static List<ValueFile> read(JsonNode source, Source files, String path, boolean optional)
      throws NotRendered {
    List<ValueFile> found = new ArrayList<>();
    String root =
        source.path("repoURL").asText().replaceAll(".*://([^/]*@)?|(\\.git)?/?$", "") + "/";
    String fixed = Glob.fixedPart(path);
    if (files.kind(path) == Kind.FILE) {
      found.add(new ValueFile(root + path, Content.of(files.bytes(path)), false));
    } else if (!fixed.equals(path)) {
      List<String> below = new ArrayList<>(files.files(fixed).keySet());
      below.removeIf(Predicate.not(Glob.ofPath(path)::matches));
      below.sort(Comparator.comparing(file -> TreePaths.parent(file).replace('/', '\0')));
      for (String file : below) {
        found.add(new ValueFile(root + file, Content.of(files.bytes(file)), true));
      }
    }
    if (found.isEmpty() && !optional) {
      throw WhyNot.of(Text.of("render.missing", path));
    }
    return found;
  }
}
