package dev.tasuki.activities.gitops.render.helm;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Checkout;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.Refusal;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.Runner;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.program.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One call of {@code helm template}. Tests are left out, since no controller applies them. */
public final class HelmTemplate implements Rendering {
  private static final Pattern VERSION = Pattern.compile("v?(\\d+\\.\\d+(?:\\.\\d+)?).*");

  private final Chart chart;
  private final List<String> options = new ArrayList<>();
  private final List<NamedFile> files = new ArrayList<>();

  /** The content of a file, which may have to be fetched; absent if it is to be skipped. */
  @FunctionalInterface
  public interface Content {
    Optional<byte[]> read(Runner runner) throws NotRendered;

    static Content of(byte[] bytes) {
      return _ -> Optional.of(bytes);
    }

    static Content of(JsonNode values) {
      return of(KubernetesYaml.written(values).getBytes(UTF_8));
    }
  }

  private record NamedFile(String option, String name, Content content) {}

  public HelmTemplate(Chart chart, String release, String namespace) {
    this.chart = chart;
    options.add("--name-template=" + release);
    options.add("--namespace=" + (namespace.isEmpty() ? "default" : namespace));
    options.add("--skip-tests");
  }

  /** What the chart sees as {@code .Capabilities}. A vendor's suffix of the version is dropped. */
  public void capabilities(String kubernetesVersion, List<String> apiVersions) {
    Matcher version = VERSION.matcher(kubernetesVersion);
    if (version.matches()) {
      options.add("--kube-version=" + version.group(1));
    }
    apiVersions.stream().sorted().forEach(served -> options.add("--api-versions=" + served));
  }

  public void option(String option) {
    options.add(option);
  }

  /** Later values override earlier ones. The name appears in Helm's messages. */
  public void values(String name, Content content) {
    files.add(new NamedFile("--values=", name, content));
  }

  /** Sets one value to the text of a file. */
  public void setFile(String key, Content content) throws NotRendered {
    if (key.contains("=") || key.contains(",")) {
      throw Refusal.of("render.bad-setting", key);
    }
    files.add(new NamedFile("--set-file=" + key + "=", "file", content));
  }

  @Override
  public List<JsonNode> objects(Runner runner) throws NotRendered {
    Checkout checkout = chart.checkout(runner);
    List<String> arguments = new ArrayList<>(List.of("template", "./" + chart.path()));
    arguments.addAll(options);
    for (NamedFile file : files) {
      Optional<byte[]> content = file.content().read(runner);
      if (content.isPresent()) {
        // Helm reads commas and colons in a path as syntax, so the file gets a plain name.
        String name = TreePaths.name(file.name()).replaceAll("[^\\w.-]", "_");
        String path = "values/" + files.indexOf(file) + "-" + name;
        checkout.write(path, content.get());
        arguments.add(file.option() + path);
      }
    }
    return runner.run(Program.HELM, arguments, checkout);
  }
}
