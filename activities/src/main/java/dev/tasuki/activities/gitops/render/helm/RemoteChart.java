package dev.tasuki.activities.gitops.render.helm;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.RenderRunner;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.SortedMap;

/** A chart of a Helm repository or an OCI registry. The version may be a range. */
public record RemoteChart(String repository, String name, String version) {
  /** The chart whose name is the last segment of an address. */
  public static RemoteChart at(String url, String version) {
    return new RemoteChart(TreePaths.parent(url), TreePaths.name(url), version);
  }

  byte[] archive(RenderRunner runner) throws NotRendered {
    return runner.charts().fetch(repository, name, version);
  }

  /** One file of the chart, which is read when the chart is rendered. */
  public HelmTemplate.Content file(String named, boolean optional) throws NotRendered {
    String path = TreePaths.join("", named);
    return runner -> {
      Optional<byte[]> content = Optional.ofNullable(files(runner).get(path));
      if (content.isEmpty() && !optional) {
        throw WhyNot.of(Text.of("render.missing", name + "/" + path));
      }
      return content;
    };
  }

  /** The files of the chart, by their paths within it. */
  SortedMap<String, byte[]> files(RenderRunner runner) throws NotRendered {
    return ChartArchive.files(archive(runner), name);
  }
}
