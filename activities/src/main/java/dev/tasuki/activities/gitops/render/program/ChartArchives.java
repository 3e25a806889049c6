package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;

/** The charts of Helm repositories and OCI registries. */
@FunctionalInterface
public interface ChartArchives {
  /** For a target that declares no address. */
  ChartArchives NONE =
      (repositoryUrl, name, _) -> {
        throw ChartAddress.of(repositoryUrl, name).undeclared();
      };

  /**
   * The archive of a chart.
   *
   * @param repositoryUrl {@code https://…} or {@code oci://…} without the chart's name; one without
   *     a scheme is a registry, as in Argo CD
   * @param versionOrRange of a range, the highest version is taken; empty for the latest release. A
   *     registry also takes a tag, or a digest such as {@code sha256:…}
   */
  byte[] fetch(String repositoryUrl, String name, String versionOrRange) throws NotRendered;
}
