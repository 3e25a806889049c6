package dev.tasuki.sandbox.containers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * The registry that the nodes pull from. It begins with {@code app:v1}, {@code app:v2} and {@code
 * app:v3}, which are busybox with the variable {@code VERSION} and run as root, and with {@code
 * tools:1}, which does not run as root. A pull from {@code private/…} is answered with 401, and one
 * from {@code busy/…} with 429. Images are named {@code REPOSITORY:TAG} here.
 */
public final class ImageRegistry {
  /** What the name of an image begins with in a pod. */
  public static final String ADDRESS = "127.0.0.1:5000";

  private final Path folder;

  ImageRegistry(Path folder) {
    this.folder = folder;
  }

  /** Adds the image of an OCI layout, as {@code buildah push IMAGE oci:FOLDER} writes it. */
  public void push(Path layout, String image) throws IOException {
    try (Stream<Path> blobs = Files.list(layout.resolve("blobs/sha256"))) {
      for (Path blob : blobs.toList()) {
        Files.copy(
            blob,
            folder.resolve("blobs").resolve(blob.getFileName()),
            StandardCopyOption.REPLACE_EXISTING);
      }
    }
    JsonNode index = Json.read(Files.readString(layout.resolve("index.json")), JsonNode.class);
    tag(index.requiredAt("/manifests/0/digest").asText(), image);
  }

  /** {@code sha256:…}, by which the image can be pulled too. */
  public String digest(String image) throws IOException {
    return Files.readString(file(image)).strip();
  }

  /** Makes or moves a tag. */
  public void tag(String digest, String image) throws IOException {
    Files.createDirectories(file(image).getParent());
    Files.writeString(file(image), digest);
  }

  /** Nodes that have pulled the image keep it. */
  public void deleteTag(String image) throws IOException {
    Files.delete(file(image));
  }

  private Path file(String image) {
    return folder.resolve("tags").resolve(image.replace(':', '/'));
  }
}
