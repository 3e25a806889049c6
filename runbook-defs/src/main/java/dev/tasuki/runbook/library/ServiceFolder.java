package dev.tasuki.runbook.library;

import com.google.common.collect.Streams;
import dev.tasuki.values.yaml.YamlSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;

/** A folder of Backstage's {@code catalog-info.yaml} files, which starter and worker read. */
public final class ServiceFolder {
  private static final int DEEPEST = 5;

  private ServiceFolder() {}

  public static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder, DEEPEST, FileVisitOption.FOLLOW_LINKS)) {
      // Hidden folders hold Git's files, and the copies that Kubernetes makes of a ConfigMap.
      return files
          .filter(file -> !("/" + folder.relativize(file)).contains("/."))
          .filter(RunbookFolders::isYaml)
          .sorted()
          .toList();
    }
  }

  /** Reads the file's non-empty YAML documents. Parser exceptions propagate. */
  public static List<Object> documents(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Streams.stream(
              new Load(YamlSettings.forLength(Files.size(file)).build()).loadAllFromInputStream(in))
          .filter(Objects::nonNull)
          .toList();
    }
  }
}
