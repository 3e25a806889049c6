package dev.tasuki.activities.gitops.render.argocd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Glob;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.helm.Chart;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate.Content;
import dev.tasuki.activities.gitops.render.helm.LocalChart;
import dev.tasuki.activities.gitops.render.helm.RemoteChart;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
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
    List<Content> at(String path, boolean optional) throws NotRendered;
  }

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
            read(files, TreePaths.join(path.startsWith("/") ? "" : folder, path), optional);
    return new HelmSource(application, source, own)
        .template(LocalChart.withRebuiltDependencies(files, folder));
  }

  static Rendering remote(ApplicationFacts application, JsonNode source, RemoteChart chart)
      throws NotRendered {
    OwnFiles own = (path, optional) -> List.of(chart.file(path, optional));
    return new HelmSource(application, source, own).template(Chart.of(chart));
  }

  private Rendering template(Chart chart) throws NotRendered {
    HelmTemplate template =
        new HelmTemplate(
            chart,
            ObjectTrees.text(helm.path("releaseName"), application.name()),
            ObjectTrees.text(helm.path("namespace"), application.destination()));
    template.capabilities(application.capabilities(helm));
    for (String file : ObjectTrees.texts(helm.path("valueFiles"))) {
      for (Content content : files(file, helm.path("ignoreMissingValueFiles").asBoolean())) {
        template.values(file, content);
      }
    }
    template.values(
        "values",
        helm.hasNonNull("valuesObject")
            ? Content.of(helm.path("valuesObject"))
            : Content.of(ObjectTrees.text(helm.path("values")).getBytes(UTF_8)));
    for (JsonNode parameter : helm.path("parameters")) {
      String option = parameter.path("forceString").asBoolean() ? "--set-string=" : "--set=";
      String value = application.expanded(ObjectTrees.text(parameter.path("value")), source);
      template.option(option + parameter.path("name").asText() + "=" + escaped(value));
    }
    for (JsonNode parameter : helm.path("fileParameters")) {
      for (Content content : files(parameter.path("path").asText(), false)) {
        template.setFile(parameter.path("name").asText(), content);
      }
    }
    if (!helm.path("skipCrds").asBoolean()) {
      template.option("--include-crds");
    }

    return template;
  }

  /** A comma separates values only within the braces of a list. */
  private static String escaped(String value) {
    return value.startsWith("{") && value.endsWith("}")
        ? value
        : UNESCAPED_COMMA.matcher(value).replaceAll("\\\\,");
  }

  private List<Content> files(String named, boolean optional) throws NotRendered {
    for (JsonNode other : application.sourceList()) {
      String reference = "$" + ObjectTrees.text(other.path("ref")) + "/";
      if (other.hasNonNull("ref") && named.startsWith(reference)) {
        String path = application.expanded(named.substring(reference.length()), source);
        return read(application.repositoryOf(other), TreePaths.join("", path), optional);
      }
    }
    String path = application.expanded(named, source);
    if (path.contains("://")) {
      throw WhyNot.of(Text.of("render.remote-file", path));
    }
    return own.at(path, optional);
  }

  /** A file, or those that match a pattern, in the order of their names. */
  private static List<Content> read(Source files, String path, boolean optional)
      throws NotRendered {
    List<Content> found = new ArrayList<>();
    String fixed = Glob.fixedPart(path);
    if (files.kind(path) == Kind.FILE) {
      found.add(Content.of(files.bytes(path)));
    } else if (!fixed.equals(path)) {
      Glob pattern = Glob.ofPath(path);
      for (String file : files.files(fixed).keySet()) {
        if (pattern.matches(file)) {
          found.add(Content.of(files.bytes(file)));
        }
      }
    }
    if (found.isEmpty() && !optional) {
      throw WhyNot.of(Text.of("render.missing", path));
    }
    return found;
  }
}
