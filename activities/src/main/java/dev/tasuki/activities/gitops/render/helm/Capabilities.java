package dev.tasuki.activities.gitops.render.helm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a chart is told about the cluster. */
public record Capabilities(String kubernetesVersion, List<String> apiVersions) {
  private static final Pattern VERSION = Pattern.compile("v?(\\d+\\.\\d+(?:\\.\\d+)?).*");

  /** The same with {@code kubeVersion} and {@code apiVersions} of some settings, where given. */
  public Capabilities overriddenBy(JsonNode settings) {
    JsonNode named = settings.path("apiVersions");
    return new Capabilities(
        ObjectTrees.text(settings.path("kubeVersion"), kubernetesVersion),
        named.isEmpty() ? apiVersions : ObjectTrees.texts(named));
  }

  /** A vendor's suffix of the version is dropped. */
  List<String> options() {
    List<String> options = new ArrayList<>();
    Matcher version = VERSION.matcher(kubernetesVersion);
    if (version.matches()) {
      options.add("--kube-version=" + version.group(1));
    }
    apiVersions.stream().sorted().forEach(served -> options.add("--api-versions=" + served));
    return options;
  }
}
