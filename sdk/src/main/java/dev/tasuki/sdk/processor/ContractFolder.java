package dev.tasuki.sdk.processor;

import dev.tasuki.sdk.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.annotation.processing.Filer;
import javax.tools.StandardLocation;

/** The contract files in the compiler's output. */
final class ContractFolder {
  private static final String FOLDER = "META-INF/tasuki/actions/";

  private final Filer filer;

  /** This is empty if the compiler keeps its output in memory. */
  private final Optional<Path> output;

  ContractFolder(Filer filer) throws IOException {
    this.filer = filer;
    // A Filer cannot list a folder. It creates this file only if it is opened.
    URI marker = filer.createResource(StandardLocation.CLASS_OUTPUT, "", "tasuki-output").toUri();
    output =
        "file".equals(marker.getScheme())
            ? Optional.ofNullable(Path.of(marker).getParent())
            : Optional.empty();
  }

  /** Returns the binary class name of each action that an earlier build wrote. */
  Map<String, String> classesByAction() throws IOException {
    Map<String, String> classes = new TreeMap<>();
    if (output.isEmpty() || !Files.isDirectory(output.get().resolve(FOLDER))) {
      return classes;
    }
    try (var files = Files.newDirectoryStream(output.get().resolve(FOLDER), "*.json")) {
      for (Path file : files) {
        try {
          classes.put(
              file.getFileName().toString().replaceFirst("\\.json$", ""),
              Json.parse(Files.readString(file)).get("class").asString());
        } catch (IllegalArgumentException e) {
          throw new IOException(file + " is damaged. Clean the project, and build it again.", e);
        }
      }
    }
    return classes;
  }

  boolean hasClass(String binaryName) {
    return Files.exists(output.orElseThrow().resolve(binaryName.replace('.', '/') + ".class"));
  }

  void delete(String action) throws IOException {
    Files.delete(output.orElseThrow().resolve(FOLDER + action + ".json"));
  }

  void write(String action, Json contract) throws IOException {
    try (OutputStream out =
        filer
            .createResource(StandardLocation.CLASS_OUTPUT, "", FOLDER + action + ".json")
            .openOutputStream()) {
      out.write((contract + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }
}
