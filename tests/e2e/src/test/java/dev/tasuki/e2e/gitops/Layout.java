package dev.tasuki.e2e.gitops;

import dev.tasuki.e2e.documents.ShownConfiguration;
import dev.tasuki.sandbox.containers.ImageRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files of some folders of {@code gitops/layouts}, laid over each other. Each has a folder for
 * a repository, or {@code by-hand} for what the team applies itself. A file {@code SHOP.yaml}
 * stands for the manifests of the shop, and has their values. {@code NAME} in a path is the case's
 * name.
 */
record Layout(List<String> folders) {
  static final String BY_HAND = "by-hand";

  private static final String SHOP = "SHOP.yaml";

  /** The tags that can be pulled, by the image of {@code releases.yaml} that they behave like. */
  private static final Map<String, List<String>> RELEASES =
      Map.of(
          "app:v1", List.of("api:1.4.1", "api:1.7.0", "frontend:2.0.0", "frontend:2.1.0"),
          "app:v2", List.of("api:1.6.0"),
          "app:v3", List.of("api:1.5.0", "api:1.5.1"));

  static void publishReleases(ImageRegistry registry) throws IOException {
    for (Map.Entry<String, List<String>> image : RELEASES.entrySet()) {
      for (String release : image.getValue()) {
        registry.tag(registry.digest(image.getKey()), release);
      }
    }
  }

  /** The files of a repository, or those of {@link #BY_HAND}, by their paths. */
  SortedMap<String, String> files(String part) throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    for (String folder : folders) {
      Path root = ShopFiles.folder("layouts/" + folder).resolve(part);
      if (!Files.isDirectory(root)) {
        continue;
      }
      try (Stream<Path> found = Files.walk(root)) {
        for (Path file : found.filter(Files::isRegularFile).toList()) {
          add(files, root.relativize(file).toString(), Files.readString(file));
        }
      }
    }
    return files;
  }

  private static void add(Map<String, String> files, String path, String text) {
    if (!path.endsWith(SHOP)) {
      files.put(path, text);
      return;
    }
    Map<String, String> values = new TreeMap<>(ShopFiles.FIRST);
    ShownConfiguration.yaml(text).forEachEntry((name, value) -> values.put(name, value.asText()));
    ShopFiles.plain(values)
        .forEach((name, manifest) -> files.put(path.replace(SHOP, name), released(name, manifest)));
  }

  /** The api and the frontend have images of their own, some of whose releases fail. */
  private static String released(String file, String manifest) {
    return switch (file) {
      case "api.yaml" -> manifest.replace("5000/app:", "5000/api:");
      case "frontend.yaml" -> manifest.replace("5000/app:", "5000/frontend:");
      case "program.yaml" -> manifest + ShopFiles.resource("releases.yaml");
      default -> manifest;
    };
  }
}
