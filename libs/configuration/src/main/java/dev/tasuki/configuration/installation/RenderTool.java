package dev.tasuki.configuration.installation;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A program that renders repositories. Its version also stands in {@code tools/programs/render} and
 * beside its checksums.
 */
public record RenderTool(String name, String version) {
  /** Argo CD 3.2 renders with Helm 3, and a chart can tell which Helm renders it. */
  public static final RenderTool HELM = new RenderTool("helm", "3.19.0");

  public static final RenderTool KUSTOMIZE = new RenderTool("kustomize", "5.8.1");
  public static final List<RenderTool> ALL = List.of(HELM, KUSTOMIZE);

  /**
   * It renders nothing, but is fetched and cached alike. {@code tools/programs/temporal/fetch} pins
   * it too.
   */
  public static final RenderTool TEMPORAL = new RenderTool("temporal", "1.7.0");

  /** Where {@code tasuki tools} puts it. */
  public Path inCache(Map<String, String> environment) {
    return UserFolder.CACHE.in(environment).resolve("tools/" + name + "-" + version).resolve(name);
  }

  /** The installation's own program, else that of the tools cache, else the first on the PATH. */
  public Optional<Path> find(Map<String, String> environment) {
    Stream<Path> shipped =
        Stream.ofNullable(System.getProperty("tasuki.home"))
            .map(home -> Path.of(home, "lib", name).toAbsolutePath());
    Stream<Path> onPath =
        Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
            .map(folder -> Path.of(folder, name))
            .filter(Path::isAbsolute);
    return Stream.concat(Stream.concat(shipped, Stream.of(inCache(environment))), onPath)
        .filter(program -> Files.isRegularFile(program) && Files.isExecutable(program))
        .findFirst();
  }
}
