package dev.tasuki.sandbox.aws.wire;

import dev.tasuki.sandbox.tools.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** botocore's models, which moto brings along. A service is read when first used. Thread-safe. */
public final class WireModels {
  private final SortedMap<String, WireService> services = new TreeMap<>();

  private WireModels(Path data) {
    for (Path service : folders(data)) {
      String name = service.getFileName().toString();
      services.put(name, new WireService(name, folders(service).getLast()));
    }
  }

  /** Those in the virtual environment of these tools. */
  public static WireModels of(Tools tools) {
    Path libraries = tools.python().resolveSibling("../lib").normalize();
    return folders(libraries).stream()
        .map(python -> python.resolve("site-packages/botocore/data"))
        .filter(Files::isDirectory)
        .findFirst()
        .map(WireModels::new)
        .orElseThrow(() -> new IllegalStateException("botocore is not in " + libraries));
  }

  /** By a name such as {@code ec2:CreateVolume}. */
  public Optional<WireOperation> operation(String name) {
    return serviceOf(name)
        .map(service -> service.operations().get(name.substring(name.indexOf(':') + 1)));
  }

  /** The operations of the service that this name begins with. */
  public List<String> namesBeside(String name) {
    return serviceOf(name).stream()
        .flatMap(service -> service.operations().values().stream())
        .map(WireOperation::fullName)
        .toList();
  }

  public List<String> serviceNames() {
    return List.copyOf(services.keySet());
  }

  Stream<WireService> services() {
    return services.values().stream();
  }

  private Optional<WireService> serviceOf(String name) {
    return Optional.ofNullable(services.get(name.split(":", 2)[0]));
  }

  private static List<Path> folders(Path parent) {
    try (Stream<Path> children = Files.list(parent)) {
      return children.filter(Files::isDirectory).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list " + parent, e);
    }
  }
}
