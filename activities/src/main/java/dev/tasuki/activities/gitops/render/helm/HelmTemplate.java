package dev.tasuki.activities.gitops.render.helm;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.RenderRunner;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.StagedFiles;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.program.RenderProgram;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One call of {@code helm template}. Tests are left out, since no controller applies them. */
public final class HelmTemplate implements Rendering {

  private final Chart chart;
  private final List<String> options = new ArrayList<>();
  private final List<NamedFile> files = new ArrayList<>();

  /** The content of a file, which may have to be fetched; absent if it is to be skipped. */
  @FunctionalInterface
  public interface Content {
    Optional<byte[]> read(RenderRunner runner) throws NotRendered;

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

  public void capabilities(Capabilities cluster) {
    options.addAll(cluster.options());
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
      throw WhyNot.of(Text.of("render.bad-setting", key));
    }
    files.add(new NamedFile("--set-file=" + key + "=", "file", content));
  }

  @Override
  public List<JsonNode> objects(RenderRunner runner) throws NotRendered {
    StagedFiles checkout = chart.layout().checkout(runner);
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
    return runner.run(RenderProgram.HELM, arguments, checkout);
  }
}
