package dev.tasuki.activities.gitops.render.helm;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.StagedFiles;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites a chart so that Helm 3 renders it as Helm 4.2 does. That merges all documents of a
 * values.yaml, drops the defaults that are null, and tells templates another version.
 */
public final class HelmFour {
  private static final Pattern VERSION = Pattern.compile("[$\\w.]*\\.Capabilities\\.HelmVersion");

  private HelmFour() {}

  public static Chart of(Chart chart) {
    return new Chart(
        chart.path().replaceFirst("\\.tgz$", ""),
        runner -> {
          StagedFiles checkout = chart.layout().checkout(runner);
          for (String path : checkout.paths()) {
            rewrite(checkout, path, chart.path());
          }
          return checkout;
        });
  }

  private static void rewrite(StagedFiles checkout, String path, String chart) throws NotRendered {
    if (path.endsWith(".tgz") && (path.equals(chart) || path.matches(".*/charts/[^/]*"))) {
      String folder = path.replaceFirst("\\.tgz$", "/");
      Map<String, byte[]> files = ChartArchive.files(checkout.read(path), path);
      checkout.remove(path);
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        checkout.write(folder + file.getKey(), file.getValue());
      }
      for (String file : files.keySet()) {
        rewrite(checkout, folder + file, chart);
      }
    } else if (path.endsWith("/values.yaml")
        && checkout.paths().contains(path.replaceFirst("values.yaml$", "Chart.yaml"))) {
      List<JsonNode> documents =
          KubernetesYaml.documents(KubernetesYaml.decoded(checkout.read(path)), path);
      checkout.write(
          path,
          withoutNulls(documents.stream().reduce(ObjectTrees.newObject(), ObjectTrees::merged)));
    } else if (path.contains("/templates/")) {
      Matcher version = VERSION.matcher(new String(checkout.read(path), UTF_8));
      if (version.find()) {
        checkout.write(path, version.replaceAll("(dict `Version` `v4.2.0`)").getBytes(UTF_8));
      }
    }
  }

  private static JsonNode withoutNulls(JsonNode values) {
    if (values instanceof ObjectNode mapping) {
      mapping.removeIf(JsonNode::isNull).forEach(HelmFour::withoutNulls);
    }
    return values;
  }
}
