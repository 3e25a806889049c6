package dev.tasuki.activities.gitops.render.flux;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.helm.Chart;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate.Content;
import dev.tasuki.activities.gitops.render.helm.LocalChart;
import dev.tasuki.activities.gitops.render.helm.RemoteChart;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The chart of a HelmRelease, as Flux's source controller builds it. */
final class ReleaseChart {
  private ReleaseChart() {}

  static Chart of(FluxObject release, UsedSources sources) throws NotRendered {
    if (!release.spec().hasNonNull("chartRef")) {
      return built(release, release.spec().at("/chart/spec"), sources);
    }
    FluxObject named = release.follow(release.spec().path("chartRef"));
    return switch (named.kind()) {
      case "HelmChart" -> built(named, named.spec(), sources);
      case "OCIRepository" ->
          Chart.of(RemoteChart.at(named.spec().path("url").asText(), version(named)));
      default -> throw WhyNot.of(Text.of("render.not-git", named.kind(), named.name()));
    };
  }

  /** The fields of the reference take precedence in this order. */
  private static String version(FluxObject registry) {
    return Stream.of("digest", "semver", "tag")
        .map(field -> ObjectTrees.text(registry.spec().path("ref").path(field)))
        .filter(version -> !version.isEmpty())
        .findFirst()
        .orElse("latest");
  }

  private static Chart built(FluxObject owner, JsonNode spec, UsedSources sources)
      throws NotRendered {
    FluxObject source = owner.follow(spec.path("sourceRef"));
    String name = spec.path("chart").asText();
    List<String> valuesFiles = ObjectTrees.texts(spec.path("valuesFiles"));
    boolean optional = spec.path("ignoreMissingValuesFiles").asBoolean();
    List<Content> defaults = new ArrayList<>();
    if (source.kind().equals("HelmRepository")) {
      RemoteChart chart =
          new RemoteChart(
              source.spec().path("url").asText(), name, ObjectTrees.text(spec.path("version")));
      for (String file : valuesFiles) {
        defaults.add(chart.file(file, optional));
      }
      return defaults.isEmpty() ? Chart.of(chart) : Chart.unpacked(chart).withDefaults(defaults);
    }
    Source files = GitArtifact.of(source, sources);
    for (String file : valuesFiles) {
      String path = TreePaths.join("", file);
      if (!optional || files.kind(path) == Kind.FILE) {
        defaults.add(Content.of(files.bytes(path)));
      }
    }
    Chart chart = LocalChart.withMissingDependencies(files, TreePaths.join("", name));
    return valuesFiles.isEmpty() ? chart : chart.withDefaults(defaults);
  }
}
