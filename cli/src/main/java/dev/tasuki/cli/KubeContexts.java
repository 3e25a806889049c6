package dev.tasuki.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.cli.settings.SettingNames;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlSettings;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * The contexts of the user's kubeconfig files, merged as kubectl merges them. The worker's reader
 * cannot serve here, because it fills the model of the Kubernetes client, which this module lacks.
 */
public record KubeContexts(List<Path> files, List<KubeContext> all, Optional<String> current) {
  /**
   * A context.
   *
   * @param files those that define it, its cluster and its user, in the order of the merge
   * @param undefined the names of its cluster and its user, if no file defines them
   * @param entry those names, under {@code cluster} and {@code user}
   * @param server the address of the API server
   * @param authority the digest of the certificate authority that its cluster names
   * @param cluster the fields of its cluster, which are valid in any folder
   */
  public record KubeContext(
      String name,
      String namespace,
      List<Path> files,
      List<String> undefined,
      Map<String, String> entry,
      String server,
      String authority,
      JsonNode cluster) {

    /** What to call its cluster, without the account, region or user that EKS puts around it. */
    public String clusterName() {
      return SettingNames.of(
          name.replaceFirst(".*[/@]", "").replaceFirst("\\.[-a-z0-9]+\\.eksctl\\.io$", ""),
          "cluster");
    }
  }

  /** Of the file that is named, else those of {@code KUBECONFIG}, else {@code ~/.kube/config}. */
  public static KubeContexts read(Optional<String> named, TerminalCommand command) {
    Terminal terminal = command.terminal();
    String home = terminal.variable("HOME").orElse(System.getProperty("user.home"));
    List<Path> files =
        named
            .map(Stream::of)
            .or(() ->
                terminal
                    .variable("KUBECONFIG")
                    .map(list -> Stream.of(list.split(File.pathSeparator, -1))))
            .orElseGet(() -> Stream.of(home + "/.kube/config"))
            .filter(name -> !name.isEmpty())
            .map(name -> Path.of(name).toAbsolutePath().normalize())
            .toList();
    return of(files, command);
  }

  /** Of these files; missing ones are passed over. */
  public static KubeContexts of(List<Path> files, TerminalCommand command) {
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
    Map<String, String> names = new TreeMap<>();
    firstWith("contexts", name, trees).ifPresent(needed::add);
    for (String kind : List.of("cluster", "user")) {
      String entry = context.path(kind).asText("");
      if (!entry.isEmpty()) {
        names.put(kind, entry);
        firstWith(kind + "s", entry, trees)
            .ifPresentOrElse(needed::add, () -> undefined.add(kind + ": " + entry));
      }
    }
    String clusterName = names.getOrDefault("cluster", "");
    Optional<Path> file = firstWith("clusters", clusterName, trees);
    JsonNode cluster =
        file.flatMap(
                path -> entry("clusters", clusterName, Objects.requireNonNull(trees.get(path))))
            .orElseGet(Json.mapper()::createObjectNode)
            .path("cluster");
    return new KubeContext(
        name,
        context.path("namespace").asText("default"),
        trees.keySet().stream().filter(needed::contains).toList(),
        undefined,
        names,
        cluster.path("server").asText("").replaceFirst("/$", ""),
        file.map(path -> authority(cluster, path)).orElse(""),
        file.map(path -> withAbsolutePath(cluster, path)).orElse(cluster));
  }

  private static JsonNode withAbsolutePath(JsonNode cluster, Path kubeconfig) {
    String file = cluster.path("certificate-authority").asText("");
    return !file.isEmpty() && cluster instanceof ObjectNode fields
        ? fields.deepCopy().put("certificate-authority", kubeconfig.resolveSibling(file).toString())
        : cluster;
  }

  /** The same whether the certificate is embedded or in a file; empty if that cannot be read. */
  private static String authority(JsonNode cluster, Path kubeconfig) {
    String data = cluster.path("certificate-authority-data").asText("");
    String file = cluster.path("certificate-authority").asText("");
    try {
      return Json.digestOfText(
          data.isEmpty() && !file.isEmpty()
              ? Base64.getEncoder()
                  .encodeToString(Files.readAllBytes(kubeconfig.resolveSibling(file)))
              : data.replaceAll("\\s", ""));
    } catch (IOException reportedByItsClient) {
      return "";
    }
  }

  private static Optional<Path> firstWith(String section, String name, Map<Path, JsonNode> trees) {
    return trees.entrySet().stream()
        .filter(file -> entry(section, name, file.getValue()).isPresent())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static Optional<JsonNode> entry(String section, String name, JsonNode tree) {
    for (JsonNode entry : tree.path(section)) {
      if (entry.path("name").asText().equals(name)) {
        return Optional.of(entry);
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
