package dev.tasuki.activities.gitops.render.helm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.RenderRunner;
import dev.tasuki.activities.gitops.render.files.StagedFiles;
import dev.tasuki.activities.gitops.render.helm.HelmTemplate.Content;
import java.util.List;
import java.util.Map;

/**
 * Where the files of a chart come from.
 *
 * @param path of the chart in its checkout
 */
public record Chart(String path, Layout layout) {
  /** Makes a new checkout with the chart and its dependencies. */
  @FunctionalInterface
  public interface Layout {
    StagedFiles checkout(RenderRunner runner) throws NotRendered;
  }

  /** Helm reads the archive itself, which has all dependencies. */
  public static Chart of(RemoteChart remote) {
    return new Chart(
        "chart.tgz",
        runner -> {
          StagedFiles checkout = new StagedFiles();
          checkout.write("chart.tgz", remote.archive(runner));
          return checkout;
        });
  }

  /** The same as a folder, in which files can be replaced. */
  public static Chart unpacked(RemoteChart remote) {
    return new Chart(
        "chart",
        runner -> {
          StagedFiles checkout = new StagedFiles();
          for (Map.Entry<String, byte[]> file : remote.files(runner).entrySet()) {
            checkout.write("chart/" + file.getKey(), file.getValue());
          }
          return checkout;
        });
  }

  /** This chart, which is a folder, with some merged files in place of its values.yaml. */
  public Chart withDefaults(List<Content> files) {
    return new Chart(
        path,
        runner -> {
          ObjectNode values = ObjectTrees.newObject();
          for (Content file : files) {
            String text = file.read(runner).map(KubernetesYaml::decoded).orElse("");
            values = ObjectTrees.merged(values, KubernetesYaml.document(text, "valuesFiles"));
          }
          StagedFiles checkout = layout.checkout(runner);
          checkout.write(path + "/values.yaml", values);
          return checkout;
        });
  }
}
