package dev.tasuki.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlSettings;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** The contexts of the user's kubeconfig files, merged as kubectl merges them. */
public record KubeContexts(List<Path> files, List<KubeContext> all, Optional<String> current) {
  /**
   * A context.
   *
   * @param files those that define it, its cluster and its user, in the order of the merge
   * @param undefined the names of its cluster and its user, if no file defines them
   */
  public record KubeContext(
      String name, String namespace, List<Path> files, List<String> undefined) {}

  /** Of the file that is named, else those of {@code KUBECONFIG}, else {@code ~/.kube/config}. */
  public static KubeContexts read(Optional<String> named, TerminalCommand command) {
    Terminal terminal = command.terminal();
    String home = terminal.variable("HOME").orElse(System.getProperty("user.home"));
    List<Path> files =
        named
            .map(Stream::of)
            .or(
                () ->
                    terminal
                        .variable("KUBECONFIG")
                        .map(list -> Stream.of(list.split(File.pathSeparator, -1))))
            .orElseGet(() -> Stream.of(home + "/.kube/config"))
            .filter(name -> !name.isEmpty())
            .map(name -> Path.of(name).toAbsolutePath().normalize())
            .toList();
    Map<Path, JsonNode> trees = new LinkedHashMap<>();
    files.stream().filter(Files::exists).forEach(file -> trees.put(file, tree(file, command)));
    Map<String, KubeContext> all = new LinkedHashMap<>();
    List<String> current = new ArrayList<>();
    for (JsonNode tree : trees.values()) {
      current.add(tree.path("current-context").asText(""));
      for (JsonNode one : tree.path("contexts")) {
        all.computeIfAbsent(
            one.path("name").asText(), name -> context(name, one.path("context"), trees));
      }
    }
    return new KubeContexts(
        files,
        List.copyOf(all.values()),
        current.stream().filter(name -> !name.isEmpty()).findFirst());
  }

  public Optional<KubeContext> find(String name) {
    return all.stream().filter(one -> one.name().equals(name)).findFirst();
  }

  private static KubeContext context(String name, JsonNode context, Map<Path, JsonNode> trees) {
    List<Path> needed = new ArrayList<>();
    List<String> undefined = new ArrayList<>();
    firstWith("contexts", name, trees).ifPresent(needed::add);
    for (String kind : List.of("cluster", "user")) {
      String entry = context.path(kind).asText("");
      if (!entry.isEmpty()) {
        firstWith(kind + "s", entry, trees)
            .ifPresentOrElse(needed::add, () -> undefined.add(kind + ": " + entry));
      }
    }
    return new KubeContext(
        name,
        context.path("namespace").asText("default"),
        trees.keySet().stream().filter(needed::contains).toList(),
        undefined);
  }

  private static Optional<Path> firstWith(String section, String name, Map<Path, JsonNode> trees) {
    for (Map.Entry<Path, JsonNode> file : trees.entrySet()) {
      for (JsonNode entry : file.getValue().path(section)) {
        if (entry.path("name").asText().equals(name)) {
          return Optional.of(file.getKey());
        }
      }
    }
    return Optional.empty();
  }

  private static JsonNode tree(Path file, TerminalCommand command) {
    try (InputStream in = Files.newInputStream(file)) {
      Object read =
          new Load(YamlSettings.forLength(Files.size(file)).build()).loadFromInputStream(in);
      return Json.mapper().valueToTree(Objects.requireNonNullElse(read, Map.of()));
    } catch (IOException | YamlEngineException mayQuoteAToken) {
      throw command.wrongUsage("cli.kubeconfig.unreadable", file);
    }
  }
}
