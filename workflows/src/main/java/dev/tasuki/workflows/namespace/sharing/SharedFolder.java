package dev.tasuki.workflows.namespace.sharing;

import dev.tasuki.protocol.doctor.Sharing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Two processes share a payload store if each finds the empty file that the other has left there.
 * The store's own mark would not tell it from a copy.
 */
final class SharedFolder implements Sharing {
  private final Path store;
  private final String own = UUID.randomUUID().toString().substring(0, 8);

  SharedFolder(Path store) {
    this.store = store;
  }

  /** It makes no store: one that is missing may be a file system that is not mounted. */
  @Override
  public Optional<String> fingerprint() throws IOException {
    if (!Files.isDirectory(store)) {
      return Optional.empty();
    }
    if (!Files.exists(file(own))) {
      Files.createDirectories(file(own).resolveSibling(""));
      Files.createFile(file(own));
    }
    return Optional.of(own);
  }

  @Override
  public boolean has(String fingerprint) throws IOException {
    if (!fingerprint.matches("[0-9a-f]{8}") || Files.notExists(file(fingerprint))) {
      return false;
    }
    if (!Files.exists(file(fingerprint))) {
      throw new IOException(store + " cannot be read");
    }
    return true;
  }

  private Path file(String name) {
    return store.resolve("processes").resolve(name);
  }
}
