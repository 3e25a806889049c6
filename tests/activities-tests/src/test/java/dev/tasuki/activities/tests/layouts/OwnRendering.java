package dev.tasuki.activities.tests.layouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Streams;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.testing.RenderTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** What Argo CD makes of generated files, by the test's own calls of Helm and Kustomize. */
public final class OwnRendering {
  public static final String PRODUCTION = "shop-prod";
  public static final String STAGING = "shop-staging";
  public static final String PARENT = ApplicationFiles.PARENT;

  private final Site site;
  private final Path folder;
  private final SortedMap<String, JsonNode> applications = new TreeMap<>();

  /** Writes the files to a new folder below this one. */
  public OwnRendering(Map<String, String> files, Site site, Path below) throws IOException {
    this.site = site;
    this.folder = Files.createTempDirectory(below, "files");
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    add(documents(manifests(folder.resolve(ApplicationFiles.BY_HAND))));
    if (applications.containsKey(PARENT)) {
      add(List.copyOf(objects(PARENT).values()));
    }
  }

  /** By their names. */
  public SortedMap<String, JsonNode> applications() {
    return applications;
  }

  /** The objects of an Application, by names such as {@code Deployment/api}. */
  public SortedMap<String, JsonNode> objects(String application) throws IOException {
    JsonNode spec = Objects.requireNonNull(applications.get(application)).path("spec");
    ObjectNode source =
        (spec.has("source") ? spec.path("source") : spec.at("/sources/0")).deepCopy();
    Path path = folder.resolve(Shape.DEPLOY).resolve(source.path("path").asText());
    Path override = path.resolve(".argocd-source-" + application + ".yaml");
    if (Files.exists(override)) {
      documents(Files.readString(override))
          .getFirst()
          .forEachEntry((tool, more) -> source.withObjectProperty(tool).setAll((ObjectNode) more));
    }
    String text =
        Files.exists(path.resolve("Chart.yaml"))
            ? helm(application, source.path("helm"), path)
            : Files.exists(path.resolve("kustomization.yaml"))
                ? kustomize(source.path("kustomize"), path)
                : manifests(path);
    SortedMap<String, JsonNode> objects = new TreeMap<>();
    documents(text)
        .forEach(one ->
            objects.put(one.path("kind").asText() + "/" + one.at("/metadata/name").asText(), one));
    return objects;
  }

  private String helm(String release, JsonNode options, Path chart) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of("helm", "template", release, ".", "--namespace=" + site.namespace()));
    for (JsonNode file : options.path("valueFiles")) {
      command.add(
          "--values=" + file.asText().replace("$values", folder.resolve(Shape.VALUES).toString()));
    }
    String inline =
        options.has("valuesObject")
            ? options.path("valuesObject").toString()
            : options.path("values").asText();
    command.add("--values=" + Files.writeString(folder.resolve("inline.yaml"), inline));
    for (JsonNode one : options.path("parameters")) {
      command.add("--set-string=" + one.path("name").asText() + "=" + one.path("value").asText());
    }
    return run(chart, command);
  }

  private static String kustomize(JsonNode options, Path overlay) {
    for (JsonNode image : options.path("images")) {
      var _ = run(overlay, List.of("kustomize", "edit", "set", "image", image.asText()));
    }
    return run(overlay, List.of("kustomize", "build"));
  }

  private static String manifests(Path path) throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.list(path)) {
      for (Path file : files.toList()) {
        text.append("\n---\n").append(Files.readString(file));
      }
    }
    return text.toString();
  }

  private static String run(Path where, List<String> command) {
    List<String> whole = new ArrayList<>(command);
    whole.set(0, RenderTools.path(command.getFirst()).toString());
    return ProgramOutput.of(new ProcessBuilder(whole).directory(where.toFile())).ofSuccess();
  }

  private void add(List<JsonNode> more) {
    more.forEach(one -> applications.put(one.at("/metadata/name").asText(), one));
  }

  private static List<JsonNode> documents(String text) {
    return Streams.stream(new Load(LoadSettings.builder().build()).loadAllFromString(text))
        .filter(Objects::nonNull)
        .<JsonNode>map(new ObjectMapper()::valueToTree)
        .toList();
  }
}
