package dev.tasuki.runbook.library;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Lists the YAML files below this package, in the jar or folder that this class came from. */
final class ShippedPaths {
  private static final String PACKAGE = ShippedPaths.class.getPackageName().replace('.', '/') + "/";

  private ShippedPaths() {}

  /** Sorted, and relative to the package: {@code nodes/node-replace/node-replace.yaml}. */
  static List<String> list() {
    String location =
        ShippedPaths.class.getProtectionDomain().getCodeSource().getLocation().toString();
    return list(Path.of(URI.create(location)));
  }

  static List<String> list(Path root) {
    try {
      if (Files.isDirectory(root)) {
        try (Stream<Path> files = Files.walk(root.resolve(PACKAGE))) {
          return yaml(
              files.map(file -> root.relativize(file).toString().replace(File.separatorChar, '/')));
        }
      }
      try (ZipFile jar = new ZipFile(root.toFile())) {
        return yaml(jar.stream().map(ZipEntry::getName));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list the shipped runbooks in " + root, e);
    }
  }

  private static List<String> yaml(Stream<String> paths) {
    return paths
        .filter(path -> path.startsWith(PACKAGE) && path.endsWith(".yaml"))
        .map(path -> path.substring(PACKAGE.length()))
        .sorted()
        .toList();
  }
}
